package io.doudou.codec.binary;

import java.util.Arrays;
import java.util.Comparator;

/** Sorts the encoded fields of a message by number, as Google's libraries do. Not thread-safe. */
final class ProtobufParts {

    private final ByteOutput out;
    private final int begin;
    private final int[] ends;
    private int count;
    private int last;
    private boolean isSorted = true;

    /** Begins a message at the current end of the output. */
    ProtobufParts(ByteOutput out, int partsMax) {
        this.out = out;
        this.begin = out.length();
        this.ends = new int[partsMax];
    }

    /** Call after each field; does nothing if the field wrote no bytes. */
    void end() {
        int from = beginOf(count);
        if (out.length() > from) {
            if (count == ends.length) {
                throw new IllegalArgumentException("a field appears twice");
            }
            int number = ProtobufWire.unmarked(out.fieldAt(from));
            isSorted &= number > last;
            last = number;
            ends[count++] = out.length();
        }
    }

    private int beginOf(int part) {
        return part == 0 ? begin : ends[part - 1];
    }

    /** Sorts the fields if necessary. */
    void sort() {
        if (isSorted) {
            return;
        }
        var parts = new byte[count][];
        var order = new Integer[count];
        var numbers = new int[count];
        for (int i = 0; i < count; i++) {
            parts[i] = out.slice(beginOf(i), ends[i]);
            numbers[i] = ProtobufWire.unmarked(out.fieldAt(beginOf(i)));
            order[i] = i;
        }
        Arrays.sort(order, Comparator.comparingInt(i -> numbers[i]));
        out.truncate(begin);
        for (int part : order) {
            out.put(parts[part]);
        }
    }
}
