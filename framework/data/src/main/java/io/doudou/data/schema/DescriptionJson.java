package io.doudou.data.schema;

import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses the {@code .table.json} file that is generated for a record. Stateless. */
final class DescriptionJson {

    private static final JsonFields TABLE =
            JsonFields.none()
                    .required("record")
                    .required("name")
                    .optional("comment")
                    .required("columns")
                    .optional("indexes")
                    .optional("foreignKeys")
                    .optional("checks")
                    .optional("children");

    private static final JsonFields COLUMN =
            JsonFields.none()
                    .required("name")
                    .required("kind")
                    .optional("constants")
                    .optional("key")
                    .optional("generated")
                    .optional("nullable")
                    .optional("length")
                    .optional("precision")
                    .optional("scale")
                    .optional("type")
                    .optional("options")
                    .optional("comment")
                    .optional("sequence")
                    .optional("start")
                    .optional("increment")
                    .optional("tenant");

    private static final JsonFields INDEX =
            JsonFields.none().optional("name").required("unique").required("columns");

    private static final JsonFields REFERENCE =
            JsonFields.none()
                    .optional("name")
                    .required("column")
                    .required("table")
                    .required("referenced")
                    .optional("options")
                    .optional("tenant");

    private static final JsonFields CHECK =
            JsonFields.none().optional("name").required("condition");

    private DescriptionJson() {}

    /** The record's own table, and then those of its children. */
    static List<RecordDescription> read(JsonReader in) {
        var children = List.<List<RecordDescription>>of();
        var record = "";
        var name = "";
        var comment = "";
        var columns = List.<RecordDescription.Column>of();
        var indexes = List.<IndexDefinition>of();
        var references = List.<RecordDescription.Reference>of();
        var checks = List.<CheckDefinition>of();
        var object = in.object(TABLE);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> record = in.string();
                case 1 -> name = in.string();
                case 2 -> comment = in.string();
                case 3 -> columns = in.list(DescriptionJson::readColumn);
                case 4 -> indexes = in.list(DescriptionJson::readIndex);
                case 5 -> references = in.list(DescriptionJson::readReference);
                case 6 -> checks = in.list(DescriptionJson::readCheck);
                default -> children = in.list(DescriptionJson::read);
            }
        }
        var own =
                new RecordDescription(record, name, comment, columns, indexes, references, checks);
        return Stream.concat(Stream.of(own), children.stream().flatMap(List::stream)).toList();
    }

    private static RecordDescription.Column readColumn(JsonReader in) {
        var name = "";
        var kind = "";
        var constants = List.<String>of();
        boolean key = false;
        boolean generated = false;
        boolean nullable = false;
        int length = 0;
        int precision = 0;
        int scale = 0;
        var type = "";
        var options = "";
        var comment = "";
        var sequence = "";
        int start = 1;
        int increment = 1;
        boolean tenant = false;
        var object = in.object(COLUMN);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = in.string();
                case 1 -> kind = in.string();
                case 2 -> constants = in.list(JsonReader::string);
                case 3 -> key = in.booleanValue();
                case 4 -> generated = in.booleanValue();
                case 5 -> nullable = in.booleanValue();
                case 6 -> length = in.intValue();
                case 7 -> precision = in.intValue();
                case 8 -> scale = in.intValue();
                case 9 -> type = in.string();
                case 10 -> options = in.string();
                case 11 -> comment = in.string();
                case 12 -> sequence = in.string();
                case 13 -> start = in.intValue();
                case 14 -> increment = in.intValue();
                default -> tenant = in.booleanValue();
            }
        }
        return new RecordDescription.Column(
                name,
                kind,
                constants,
                key,
                generated,
                nullable,
                length,
                precision,
                scale,
                type,
                options,
                comment,
                sequence.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new RecordDescription.Sequence(sequence, start, increment)),
                tenant);
    }

    private static IndexDefinition readIndex(JsonReader in) {
        var name = "";
        boolean unique = false;
        var columns = List.<String>of();
        var object = in.object(INDEX);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = in.string();
                case 1 -> unique = in.booleanValue();
                default -> columns = in.list(JsonReader::string);
            }
        }
        return new IndexDefinition(name, unique, columns);
    }

    private static RecordDescription.Reference readReference(JsonReader in) {
        var texts = new String[] {"", "", "", "", "", ""};
        var object = in.object(REFERENCE);
        for (int field = object.next(); field >= 0; field = object.next()) {
            texts[field] = in.string();
        }
        return new RecordDescription.Reference(
                texts[0], texts[1], texts[2], texts[3], texts[4], texts[5]);
    }

    private static CheckDefinition readCheck(JsonReader in) {
        var texts = new String[] {"", ""};
        var object = in.object(CHECK);
        for (int field = object.next(); field >= 0; field = object.next()) {
            texts[field] = in.string();
        }
        return new CheckDefinition(texts[0], texts[1]);
    }
}
