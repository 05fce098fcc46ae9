package io.doudou.wiring;

import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.contract.WiringLine;
import io.doudou.option.Settings;
import io.doudou.release.CompiledDefaults;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the wiring of a program: the lines that its code shows, corrected by those that the user
 * has written into its contract file. A release records them all.
 *
 * <p>The modules of a program are the folders, or roots of jars, with its own classes and those of
 * the system's modules that it uses.
 */
public final class ProgramReader {

    private ProgramReader() {}

    /**
     * @param settings those that the user gives the program
     */
    public static SystemProgram read(String name, List<Path> modules, Settings settings)
            throws IOException {
        var sections = sections(modules);
        var recorded = new ArrayList<WiringLine>();
        boolean hasRule = false;
        for (var module : modules) {
            if (Files.exists(module.resolve(Contract.FILE))) {
                recorded.addAll(Contract.read(module.resolve(Contract.FILE)).wiring());
            }
            hasRule |= CompiledDefaults.bindIn(module, StricterRule.RENDERED_DEPLOYMENT);
        }
        var lines = WiringLine.updated(recorded, WiringInCode.read(modules, sections));
        return new WiredProgram(lines, sections, settings)
                .named(name, hasRule || !recorded.isEmpty());
    }

    /** The lines that the code shows. */
    public static List<WiringLine> linesInCode(List<Path> modules) throws IOException {
        return List.copyOf(WiringInCode.read(modules, sections(modules)));
    }

    private static Map<String, Section> sections(List<Path> modules) throws IOException {
        var sections = new HashMap<String, Section>();
        for (var module : modules) {
            Contract.compiled(module).sections().forEach(it -> sections.put(it.javaName(), it));
        }
        return sections;
    }
}
