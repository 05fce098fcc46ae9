package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/** Security annotations on an implementation have no effect, so the compiler warns about them. */
class MisplacedAccessRulesTest {

    @TempDir private Path folder;

    @ParameterizedTest
    @EnumSource
    void rolesBelongToTheInterface(Compilation.Compiler compiler) throws IOException {
        var service =
                Files.writeString(
                        folder.resolve("LoanService.java"),
                        "package loans; @io.doudou.service.Service public interface LoanService"
                                + " { void deleteLoan(long book); }");
        var loans =
                Files.writeString(
                        folder.resolve("Loans.java"),
                        "package loans; public class Loans implements LoanService {\n"
                                + "@jakarta.annotation.security.RolesAllowed(\"librarian\")\n"
                                + "public void deleteLoan(long book) {} }");

        var problems = Compilation.of(compiler, List.of(service, loans), folder).problems();

        assertThat(problems)
                .anyMatch(line ->
                        line.startsWith("Loans.java")
                                && line.endsWith(
                                        "put @RolesAllowed on the interface" + " LoanService"));
    }

    @Test
    void aMethodThatIsDeclaredAgainDoesNotLoseTheRuleOfItsInterfaceUnseen() throws IOException {
        var source =
                Files.writeString(
                        folder.resolve("Staff.java"),
                        """
                        package staff;
                        import jakarta.annotation.security.*;
                        @RolesAllowed("admin") interface Base { int getA(); int getB(); int getC(); }
                        interface Middle extends Base {}
                        @io.doudou.service.Service public interface Staff extends Middle {
                            @Override int getB();
                            @Override @PermitAll int getC();
                        }
                        """);

        assertThat(Compilation.of(Compilation.Compiler.JAVAC, List.of(source), folder).problems())
                .filteredOn(line -> line.startsWith("Staff.java"))
                .singleElement()
                .asString()
                .startsWith("Staff.java:6 the access rule of Base does not hold");
    }

    @Test
    void anAnnotationThatIsNotOnTheClassPathIsAnOrdinaryError() throws IOException {
        var source =
                Files.writeString(
                        folder.resolve("Shelf.java"),
                        "package shelf;\n@jakarta.annotation.security.PermitAll\n"
                                + "@io.doudou.service.Service public interface Shelf {}");
        var javac = ToolProvider.getSystemJavaCompiler();
        var messages = new DiagnosticCollector<JavaFileObject>();
        try (var files = javac.getStandardFileManager(null, null, null)) {
            var options = List.of("-cp", folder.toString(), "-d", folder.toString());
            var task =
                    javac.getTask(
                            null, files, messages, options, null, files.getJavaFileObjects(source));
            task.setProcessors(List.of(new DoudouProcessor()));

            assertThat(task.call()).isFalse();
        }
        assertThat(messages.getDiagnostics())
                .extracting(Diagnostic::getLineNumber)
                .containsExactly(2L, 3L);
    }
}
