package io.doudou.cli.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.Javac;
import io.doudou.cli.project.SourceText;
import io.doudou.data.Dao;
import io.doudou.data.Database;
import io.doudou.data.schema.RecordDescription;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The records that {@code ddl --reverse} writes for some tables, compiled and loaded. */
final class CompiledRecords extends ClassLoader {

    private static final String PACKAGE = "shop";

    private final Map<String, String> texts = new TreeMap<>();
    private final Map<String, byte[]> classes;

    CompiledRecords(ReversedTables found) {
        super(CompiledRecords.class.getClassLoader());
        var names = new RecordNames(PACKAGE, "", List.of(), _ -> false);
        var chosen =
                found.tables().stream()
                        .map(table -> names.add(table.description()).orElseThrow())
                        .toList();
        var sources = new ArrayList<SourceText>();
        for (int i = 0; i < chosen.size(); i++) {
            var table = found.tables().get(i);
            var text = new RecordText(table, names, PACKAGE).file(chosen.get(i));
            texts.put(table.description().name(), text);
            sources.add(SourceText.of(Path.of("/", PACKAGE, chosen.get(i) + ".java"), text));
        }
        var libraries =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(Path::of)
                        .toList();
        try (var javac = new Javac()) {
            var compiled =
                    javac.compile(
                            sources, libraries, List.of(), List.of("-Adoudou.defaults=0.6.0"));
            assertThat(compiled.errors()).isEmpty();
            classes = compiled.classes();
        }
    }

    /** The source of a table's record. */
    String text(String table) {
        return texts.getOrDefault(table, "");
    }

    List<RecordDescription> descriptions() {
        return new TreeMap<>(classes)
                .entrySet().stream()
                        .filter(file -> file.getKey().endsWith(RecordDescription.SUFFIX))
                        .map(file -> RecordDescription.parse(file.getValue()))
                        .toList();
    }

    Dao<?, ?> dao(RecordDescription record, Database database) throws ReflectiveOperationException {
        var of = loadClass(record.record() + "Dao").getMethod("of", Database.class);
        return (Dao<?, ?>) of.invoke(null, database);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        var bytes = classes.get(name.replace('.', '/') + ".class");
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
