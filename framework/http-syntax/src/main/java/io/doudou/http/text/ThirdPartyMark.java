package io.doudou.http.text;

import io.doudou.fault.Fault;

import java.util.stream.Stream;

/**
 * Marks a fault as the response of a third party, which the server does not pass on. It is
 * suppressed by the fault, so code that catches the fault sees no difference, and a copy is
 * unmarked.
 */
public final class ThirdPartyMark extends Exception {

    private ThirdPartyMark() {
        super("this is the response of a third party", null, false, false);
    }

    public static Fault addTo(Fault fault) {
        fault.addSuppressed(new ThirdPartyMark());
        return fault;
    }

    public static boolean isOn(Fault fault) {
        return Stream.of(fault.getSuppressed()).anyMatch(ThirdPartyMark.class::isInstance);
    }
}
