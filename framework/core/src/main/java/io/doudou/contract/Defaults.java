package io.doudou.contract;

import java.util.Objects;
import java.util.regex.Pattern;

/** Reads the defaults of members by their values, not by their spelling. */
public final class Defaults {

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");
    private static final Pattern ZERO = Pattern.compile("0+(\\.0+)?");

    private Defaults() {}

    /** The scale of a decimal is part of its value; that of a double is not. */
    public static boolean areEqual(Member one, Member other) {
        if (isFloating(one) && isFloating(other)) {
            return Double.valueOf(one.get(Attribute.DEFAULT))
                    .equals(Double.valueOf(other.get(Attribute.DEFAULT)));
        }
        return Objects.equals(
                one.attributes().get(Attribute.DEFAULT), other.attributes().get(Attribute.DEFAULT));
    }

    private static boolean isFloating(Member member) {
        return TypeNames.isFloating(member.type())
                && NUMBER.matcher(member.get(Attribute.DEFAULT)).matches();
    }

    /** Whether its default is absent, empty, false or zero. */
    static boolean isZero(Member member) {
        var text = member.get(Attribute.DEFAULT);
        return text.isEmpty()
                || (TypeNames.nonNull(member.type()).equals("boolean") && text.equals("false"))
                || (TypeNames.isNumber(member.type()) && ZERO.matcher(text).matches());
    }
}
