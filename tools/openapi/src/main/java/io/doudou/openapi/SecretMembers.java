package io.doudou.openapi;

import io.doudou.openapi.Declaration.RecordType;

/** Keeps passwords and write-only members out of the {@code toString()} of generated records. */
final class SecretMembers {

    private SecretMembers() {}

    static boolean isSecret(Node property) {
        return SchemaUses.has(property, "writeOnly")
                || ServedMembers.isMarked(property, "writeOnly")
                || SchemaUses.holds(property, each -> each.text("format").equals("password"));
    }

    /** Writes a {@code toString()} in the format of a record's own. */
    static void writeToString(SourceFile out, RecordType record) {
        out.blankLine();
        out.line("@" + out.imported("java.lang.Override"));
        out.open("public " + out.imported("java.lang.String") + " toString()");
        out.line("return \"" + record.name() + "[\"");
        var separator = "";
        for (var each : record.components()) {
            var value = record.secrets().contains(each.name()) ? "***\"" : "\" + " + each.name();
            out.line("        + \"" + separator + each.name() + "=" + value);
            separator = ", ";
        }
        out.line("        + \"]\";");
        out.close();
    }
}
