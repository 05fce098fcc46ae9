package io.doudou.interop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Services find each other by multicast DNS and call each other, with one setting and no address.
 */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MdnsCallsTest {

    @RegisterExtension private final TestPrograms programs = TestPrograms.onIsolatedHost();

    @ParameterizedTest
    @EnumSource
    void aProgramOfGoMicroFindsAJavaServiceAndCallsIt(GoMicro release) {
        java("serve");
        var go = programs.go(release, "call").ready();

        go.awaitReply("Greeter.Hello John", "answer\tHello John of Java");
    }

    @ParameterizedTest
    @EnumSource
    void aJavaProgramFindsAServiceOfGoMicroAndCallsIt(GoMicro release) {
        programs.go(release, "serve").ready();

        java("call").awaitReply("John", "answer\tHello John");
    }

    @Test
    void javaProgramsFindAndCallEachOther() {
        java("serve");

        java("call").awaitReply("John", "answer\tHello John of Java");
    }

    @ParameterizedTest
    @CsvSource({"MICRO5, KILLED", "MICRO5, TERMINATED", "MICRO1, KILLED", "MICRO1, TERMINATED"})
    void aJavaProgramFollowsAServiceOfGoMicroToAnotherPort(GoMicro release, End end) {
        var first = programs.go(release, "serve").ready();
        var caller = java("call");
        caller.awaitReply("John", "answer\tHello John");

        end.applyTo(first);
        programs.go(release, "serve").ready();

        caller.awaitReply("Ann", "answer\tHello Ann");
    }

    @ParameterizedTest
    @CsvSource({"MICRO5, KILLED", "MICRO5, FINISHED", "MICRO1, KILLED", "MICRO1, FINISHED"})
    void aProgramOfGoMicroFollowsAJavaServiceToAnotherPort(GoMicro release, End end) {
        var first = java("serve");
        var caller = programs.go(release, "call").ready();
        caller.awaitReply("Greeter.Hello John", "answer\tHello John of Java");

        end.applyTo(first);
        java("serve");

        caller.awaitReply("Greeter.Hello Ann", "answer\tHello Ann of Java");
    }

    private Program java(String role) {
        var settings = Map.of("GDD_REGISTRY", "mdns", "GDD_PORT", "0", "GDD_HOST", "127.0.0.1");
        return programs.java(GreeterNode.class, settings, role).ready();
    }
}
