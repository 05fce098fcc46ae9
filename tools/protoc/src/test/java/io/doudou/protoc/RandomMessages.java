package io.doudou.protoc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;

import java.util.List;
import java.util.Random;

/** Messages of Google's library with random values that JSON can represent. */
final class RandomMessages {

    private static final int DEPTH_MAX = 1;

    private final Random random;

    /** The types that an Any may hold. */
    private List<Descriptor> packable = List.of();

    private RandomMessages(Random random) {
        this.random = random;
    }

    static DynamicMessage of(Descriptor descriptor, Random random) {
        return new RandomMessages(random).message(descriptor, 0);
    }

    static DynamicMessage packing(List<Descriptor> packable, Descriptor descriptor, Random random) {
        var messages = new RandomMessages(random);
        messages.packable = packable;
        return messages.message(descriptor, 0);
    }

    private DynamicMessage message(Descriptor descriptor, int depth) {
        var message = DynamicMessage.newBuilder(descriptor);
        if (descriptor.getFullName().matches("google.protobuf.(Any|Value|FieldMask)")) {
            return restricted(message, depth).build();
        }
        if (descriptor.getFullName().matches("google.protobuf.(Timestamp|Duration)")) {
            long seconds = random.nextInt();
            int nanos = random.nextInt(3) == 0 ? 0 : random.nextInt(1_000_000_000);
            boolean isNegative = descriptor.getName().equals("Duration") && seconds < 0;
            message.setField(descriptor.findFieldByNumber(1), seconds);
            message.setField(descriptor.findFieldByNumber(2), isNegative ? -nanos : nanos);
            return message.build();
        }
        for (var field : descriptor.getFields()) {
            boolean isTooDeep =
                    depth > DEPTH_MAX && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            if (field.isRequired() || (random.nextInt(4) > 0 && !isTooDeep)) {
                add(message, field, depth);
            }
        }
        return message.build();
    }

    /** Fills a message that has JSON only for some values of its fields. */
    private DynamicMessage.Builder restricted(DynamicMessage.Builder message, int depth) {
        var fields = message.getDescriptorForType().getFields();
        switch (message.getDescriptorForType().getName()) {
            case "Value" ->
                    add(
                            message,
                            fields.get(random.nextInt(fields.size())),
                            depth - random.nextInt(2));
            case "FieldMask" ->
                    message.setField(
                            fields.getFirst(),
                            List.of("a.display_name", "b").subList(0, random.nextInt(3)));
            default -> {
                var packed = packable.get(random.nextInt(packable.size()));
                message.setField(fields.getFirst(), "type.googleapis.com/" + packed.getFullName());
                message.setField(
                        fields.getLast(),
                        depth > DEPTH_MAX + 1 && packed.getName().equals("Any")
                                ? ByteString.EMPTY
                                : message(packed, depth + 1).toByteString());
            }
        }
        return message;
    }

    /** A field of a oneof takes the place of the one that was set before. */
    private void add(DynamicMessage.Builder message, FieldDescriptor field, int depth) {
        if (!field.isRepeated()) {
            message.setField(field, value(field, depth));
            return;
        }
        boolean hasTwoKeys =
                field.isMapField() && Types.keys(field).getType() == FieldDescriptor.Type.BOOL;
        for (int i = random.nextInt(hasTwoKeys ? 3 : 4); i > 0; i--) {
            message.addRepeatedField(
                    field, field.isMapField() ? entry(field, i, depth) : value(field, depth));
        }
    }

    private DynamicMessage entry(FieldDescriptor field, int key, int depth) {
        var type = field.getMessageType();
        return DynamicMessage.newBuilder(type)
                .setField(type.findFieldByNumber(1), key(type.findFieldByNumber(1), key))
                .setField(type.findFieldByNumber(2), value(type.findFieldByNumber(2), depth))
                .build();
    }

    /** A key that differs for each of the numbers 1, 2 and 3. */
    private Object key(FieldDescriptor field, int number) {
        return switch (field.getJavaType()) {
            case INT -> ((int) value(field, 0) & ~3) | (number - 1);
            case LONG -> ((long) value(field, 0) & ~3L) | (number - 1);
            case BOOLEAN -> number == 1;
            default -> "k" + number;
        };
    }

    private Object value(FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case INT -> random.nextInt() >> random.nextInt(Integer.SIZE);
            case LONG -> random.nextLong() >> random.nextInt(Long.SIZE);
            case FLOAT -> (float) random.nextGaussian();
            case DOUBLE -> random.nextInt(3) == 0 ? 0d : random.nextGaussian();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> "grün ".repeat(random.nextInt(30));
            case BYTE_STRING -> bytes();
            case ENUM -> {
                var all = field.getEnumType().getValues();
                int number = all.get(random.nextInt(all.size())).getNumber();
                // Unlike a generated class, a dynamic message would write an alias of zero.
                yield field.getEnumType().findValueByNumber(number);
            }
            case MESSAGE -> message(field.getMessageType(), depth + 1);
        };
    }

    private ByteString bytes() {
        var bytes = new byte[random.nextInt(100)];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
