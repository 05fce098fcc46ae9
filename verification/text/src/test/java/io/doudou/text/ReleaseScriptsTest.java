package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Checks the scripts of the zip, with a script that prints its arguments in place of the JVM. */
class ReleaseScriptsTest {

    private static final String RELEASE = "a release/";
    private static final String CACHES = RELEASE + "lib/caches/";

    @TempDir private Path home;
    private ScriptFolder folder;

    @BeforeEach
    void unzip() throws IOException {
        folder = new ScriptFolder(home);
        for (var script : List.of("install", "bin/doudou", "lib/make-caches")) {
            folder.write(RELEASE + script, SourceTree.read("dev/release/" + script));
        }
        folder.write(RELEASE + "lib/build", "7.1.0_22222222\n");
        folder.write(RELEASE + "lib/jdk", "#!/bin/sh\necho \"$HOME/jdk\"\n");
        folder.write("jdk/release", "JAVA_RUNTIME_VERSION=\"25+1\"\n");
        folder.write("jdk/bin/java", "#!/bin/sh\necho \"$@\"\n");
    }

    @Test
    void theCommandUsesOnlyTheClassCachesOfItsOwnBuild() throws Exception {
        folder.write(CACHES + "25+1/service.aot", "");
        folder.write(CACHES + "7.1.0_11111111_25+1/service.aot", "");
        assertThat(folder.output("CI=true 'a release/bin/doudou'")).doesNotContain("AOTCache");

        folder.write(CACHES + "7.1.0_22222222_25+1/service.aot", "");
        assertThat(folder.output("CI=true 'a release/bin/doudou'"))
                .contains("7.1.0_22222222_25+1/command.aot");
    }

    @Test
    void makingCachesRemovesThoseOfOtherBuildsButNotOfOtherJdks() throws Exception {
        for (var name : List.of("25+1", "7.1.0_11111111_25+1", "7.1.0_22222222_26+1")) {
            folder.write(CACHES + name + "/service.aot", "");
        }
        // Another process seems to be training, so this one ends after it has tidied up.
        folder.write(CACHES + "7.1.0_22222222_25+1.new/command.aot", "");

        folder.output("cd 'a release/lib' && ./make-caches ~/jdk caches/7.1.0_22222222_25+1");

        assertThat(home.resolve(CACHES).toFile().list())
                .containsExactlyInAnyOrder("7.1.0_22222222_26+1", "7.1.0_22222222_25+1.new");
    }

    @Test
    void theCommandFindsItsReleaseThroughSeveralLinks() throws Exception {
        folder.output("CI=true 'a release/install'");
        Files.createSymbolicLink(home.resolve("jdk/short"), Path.of("../.local/bin/doudou"));

        assertThat(folder.output("CI=true jdk/short version"))
                .endsWith(home.toRealPath().resolve(RELEASE + "lib/doudou.jar") + " version");
    }

    @Test
    void installLinksNothingIfTheLibrariesAreRefused() throws Exception {
        folder.write("jdk/bin/java", "#!/bin/sh\ncase $* in *install-libraries) exit 1 ;; esac\n");

        var result = folder.run("CI=true 'a release/install'");

        assertThat(result.code()).isOne();
        assertThat(result.output()).contains("the command was not linked");
        assertThat(home.resolve(".local")).doesNotExist();
    }

    @Test
    void installChangesNothingIfAFileIsInTheWay() throws Exception {
        folder.write(".config/fish/completions/doudou.fish", "");

        var result = folder.run("CI=true 'a release/install'");

        assertThat(result.code()).isOne();
        assertThat(result.output()).contains("is no link").doesNotContain("install-libraries");
        assertThat(home.resolve(".local")).doesNotExist();
    }
}
