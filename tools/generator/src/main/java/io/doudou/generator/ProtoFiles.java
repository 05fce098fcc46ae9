package io.doudou.generator;

import io.doudou.contract.Contract;
import io.doudou.generator.check.Checks;
import io.doudou.generator.model.Problem;
import io.doudou.generator.model.Service;
import io.doudou.generator.read.ServiceReader;
import io.doudou.generator.read.TopicsReader;
import io.doudou.generator.shape.NumberLock;
import io.doudou.generator.shape.NumberLock.Numbered;
import io.doudou.generator.shape.PackageNumbers;
import io.doudou.generator.shape.PackageNumbers.Numbers;
import io.doudou.generator.shape.ProtoInterface;
import io.doudou.generator.shape.SectionNumbers;
import io.doudou.generator.shape.Shapes;
import io.doudou.generator.shape.ShapesReader;
import io.doudou.generator.write.PackageFiles;
import io.doudou.generator.write.ProtoWriter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/**
 * Generates the {@code .proto} files and field-number files of one package, for tools that have
 * already loaded its service and topic interfaces. Immutable.
 *
 * @param texts the file contents by file name within the package
 * @param problems error messages by qualified interface name; if there are any, the texts must not
 *     be used
 */
public record ProtoFiles(Map<String, String> texts, Map<String, List<String>> problems) {

    /** The suffix of a {@code .proto} file, appended to the interface name. */
    public static final String SUFFIX = ".proto";

    /** The suffix of a field-number file, appended to the interface name. */
    public static final String LOCK_SUFFIX = NumberLock.SUFFIX;

    public ProtoFiles {
        texts = Map.copyOf(texts);
        problems = Map.copyOf(problems);
    }

    /**
     * Generates the files.
     *
     * @param types all service and topic interfaces of one package
     * @param options the processor options, such as {@code doudou.case}
     * @param locks returns the content of a field-number file by its name; empty if it is missing
     */
    public static ProtoFiles of(
            Elements elements,
            List<TypeElement> types,
            Map<String, String> options,
            Function<String, Optional<String>> locks) {
        return of(elements, types, options, Contract.EMPTY, locks);
    }

    /**
     * As above, with the numbers of a current contract. Field-number files then keep only names.
     */
    public static ProtoFiles of(
            Elements elements,
            List<TypeElement> types,
            Map<String, String> options,
            Contract released,
            Function<String, Optional<String>> locks) {
        var packageReader = new PackageReader(elements, options, released, locks);
        types.stream()
                .sorted(Comparator.comparing(type -> type.getQualifiedName().toString()))
                .forEach(packageReader::read);
        return packageReader.files();
    }

    /** The model of one interface, with its problems. */
    private record InterfaceModel(
            Service service, ProtoInterface contract, List<Problem> problems) {

        String name() {
            return service.javaName().canonicalName();
        }
    }

    /** Reads the interfaces one by one, then generates their files together. */
    private static final class PackageReader {

        private static final String SHARED_LOCK = NumberLock.SHARED + LOCK_SUFFIX;

        private final Elements elements;
        private final Map<String, String> options;
        private final Contract released;
        private final Function<String, Optional<String>> locks;
        private final List<InterfaceModel> all = new ArrayList<>();
        private final Map<String, List<String>> problems = new TreeMap<>();

        PackageReader(
                Elements elements,
                Map<String, String> options,
                Contract released,
                Function<String, Optional<String>> locks) {
            this.elements = elements;
            this.options = options;
            this.released = released;
            this.locks = locks;
        }

        void read(TypeElement type) {
            try {
                var lock = lock(type.getSimpleName() + LOCK_SUFFIX);
                all.add(TypeGenerator.isService(type) ? service(type, lock) : topics(type, lock));
            } catch (IllegalArgumentException errors) {
                refuse(type.getQualifiedName().toString(), errors);
            }
        }

        private void refuse(String name, IllegalArgumentException failure) {
            problems.put(name, List.of(String.valueOf(failure.getMessage())));
        }

        private NumberLock lock(String name) {
            try {
                return unlessReleased(
                        locks.apply(name).map(NumberLock::parse).orElse(NumberLock.EMPTY));
            } catch (IllegalArgumentException failure) {
                throw new IllegalArgumentException(name + ": " + failure.getMessage(), failure);
            }
        }

        private NumberLock unlessReleased(NumberLock lock) {
            return released.isEmpty() ? lock : lock.withoutNumbers();
        }

        private InterfaceModel service(TypeElement type, NumberLock lock) {
            var reader = new ServiceReader(elements, ProcessorOptions.read(options));
            var service = reader.read(type);
            var errors = new ArrayList<Problem>(reader.problems());
            errors.addAll(Checks.of(service));
            return read(service, ShapesReader.read(service), lock, errors);
        }

        private InterfaceModel topics(TypeElement type, NumberLock lock) {
            var reader = new TopicsReader(elements, ProcessorOptions.read(options));
            var topics = reader.read(type);
            var errors = new ArrayList<Problem>(reader.problems());
            errors.addAll(Checks.of(topics));
            return read(topics.contract(), ShapesReader.read(topics), lock, errors);
        }

        private InterfaceModel read(
                Service service, Shapes shapes, NumberLock lock, List<Problem> errors) {
            var numbers =
                    released.section(service.javaName().canonicalName())
                            .map(section -> SectionNumbers.lock(section, shapes, lock))
                            .orElse(lock);
            var contract =
                    new ProtoInterface(service.javaName().simpleName(), shapes, lock, numbers);
            return new InterfaceModel(service, contract, errors);
        }

        ProtoFiles files() {
            try {
                var contracts = all.stream().map(InterfaceModel::contract).toList();
                var numbers = PackageNumbers.of(contracts, lock(SHARED_LOCK));
                for (var each : all) {
                    var errors = new ArrayList<>(each.problems());
                    errors.addAll(numbered(numbers, each).problems());
                    if (!errors.isEmpty()) {
                        var messages = errors.stream().map(Problem::message).toList();
                        problems.put(each.name(), messages);
                    }
                }
                return new ProtoFiles(texts(numbers), problems);
            } catch (IllegalArgumentException invalidFile) {
                all.forEach(each -> refuse(each.name(), invalidFile));
                return new ProtoFiles(Map.of(), problems);
            }
        }

        private Map<String, String> texts(Numbers numbers) {
            var texts = new TreeMap<String, String>();
            if (all.isEmpty()) {
                return texts;
            }
            var packageName = all.getFirst().service().javaName().packageName();
            var shapes = numbers.contracts().values().stream().map(Numbered::shapes).toList();
            var packageFiles = new PackageFiles(packageName, shapes, numbers.names());
            for (var each : all) {
                var numbered = numbered(numbers, each);
                var name = each.contract().name();
                texts.put(
                        name + SUFFIX,
                        ProtoWriter.write(each.service(), numbered.shapes(), packageFiles));
                texts.put(name + LOCK_SUFFIX, unlessReleased(numbered.lock()).text());
            }
            if (!numbers.names().isEmpty() || locks.apply(SHARED_LOCK).isPresent()) {
                texts.put(NumberLock.SHARED + SUFFIX, ProtoWriter.writeShared(packageFiles));
                texts.put(SHARED_LOCK, unlessReleased(numbers.shared()).text());
            }
            return texts;
        }

        private static Numbered numbered(Numbers numbers, InterfaceModel each) {
            return Optional.ofNullable(numbers.contracts().get(each.contract().name()))
                    .orElseThrow();
        }
    }
}
