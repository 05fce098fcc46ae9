package io.doudou.codec;

import io.doudou.api.Spi;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The descriptor of an enum: the names of its constants as in JSON, and their numbers. */
@Spi
public final class EnumShape {

    /** The highest number of an open enum that {@link #constants} lists. */
    private static final int LISTED_MAX = 10_000;

    private static final Pattern DIGITS = Pattern.compile("-?[0-9]{1,10}");

    private final String name;
    private final boolean isOpen;
    private final List<String> constants;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final SortedMap<Integer, String> names = new TreeMap<>();

    EnumShape(String name, List<String> constants) {
        this.name = name;
        this.isOpen = false;
        this.constants = List.copyOf(constants);
        for (int i = 0; i < constants.size(); i++) {
            if (!constants.get(i).isEmpty()) {
                add(constants.get(i), i);
            }
        }
    }

    /** An open enum; see {@link ServiceShapes.Builder#openConstants}. */
    EnumShape(String name, String[] numbered) {
        this.name = name;
        this.isOpen = true;
        for (var each : numbered) {
            int sign = each.lastIndexOf('=');
            add(each.substring(0, sign), Integer.parseInt(each.substring(sign + 1)));
        }
        var listed = names.subMap(0, LISTED_MAX + 1);
        this.constants =
                IntStream.rangeClosed(0, listed.isEmpty() ? 0 : listed.lastKey())
                        .mapToObj(number -> listed.getOrDefault(number, ""))
                        .toList();
    }

    private void add(String constant, int number) {
        numbers.put(constant, number);
        names.putIfAbsent(number, constant);
    }

    /** The name, which is unique within the service. */
    public String name() {
        return name;
    }

    /** Whether every 32-bit number is a value; see {@link OpenEnum}. */
    public boolean isOpen() {
        return isOpen;
    }

    /** The first name of each number. */
    public SortedMap<Integer, String> names() {
        return Collections.unmodifiableSortedMap(names);
    }

    /** The first name of a number; its decimal digits if it has none. */
    public String text(int number) {
        var known =
                number >= 0 && number < constants.size()
                        ? constants.get(number)
                        : names.getOrDefault(number, "");
        return known.isEmpty() ? Integer.toString(number) : known;
    }

    /**
     * The number of a name; for an open enum, also that of decimal digits.
     *
     * @throws IllegalArgumentException for any other text
     */
    public int parse(String text) {
        var known = numbers.get(text);
        if (known != null) {
            return known;
        }
        if (isOpen && DIGITS.matcher(text).matches()) {
            return Integer.parseInt(text);
        }
        throw new IllegalArgumentException(text + " is none of " + names.values());
    }

    /**
     * The names by their numbers, from 0; empty for an unused number. Only {@link #names} has the
     * negative and large numbers of an open enum.
     */
    public List<String> constants() {
        return constants;
    }

    /** The number of a constant, or -1. */
    public int number(String constant) {
        return numbers.getOrDefault(constant, -1);
    }
}
