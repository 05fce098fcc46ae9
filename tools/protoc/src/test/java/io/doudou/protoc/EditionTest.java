package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.FeatureSet;
import com.google.protobuf.DescriptorProtos.FeatureSet.FieldPresence;
import com.google.protobuf.DescriptorProtos.FeatureSet.MessageEncoding;
import com.google.protobuf.DescriptorProtos.FeatureSet.RepeatedFieldEncoding;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorRequest;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorResponse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Files that declare an edition instead of a syntax. The features are set on the descriptor of a
 * proto2 file, because older versions of {@code protoc} cannot read editions.
 */
@Tag("system")
class EditionTest {

    private static final String FILE =
            """
            syntax = "proto2";
            package edition.v1;
            message Thing {
              optional int32 first = 1;
              repeated int32 second = 2;
              optional Thing third = 3;
            }
            """;

    @TempDir private Path folder;

    private CodeGeneratorResponse respond(Edition edition, int field, FeatureSet features)
            throws Exception {
        Files.writeString(folder.resolve("edition.proto"), FILE);
        var descriptors = Protoc.descriptors(folder, folder, List.of("edition.proto"));
        var file = descriptors.getFile(0).toBuilder().setSyntax("editions").setEdition(edition);
        var message = file.getMessageTypeBuilder(0);
        message.getFieldBuilder(field).getOptionsBuilder().setFeatures(features);
        var request = CodeGeneratorRequest.newBuilder().addFileToGenerate(file.getName());
        return Generation.respond(request.addProtoFile(file).build());
    }

    /** The defaults: explicit presence, packed numbers and open enums. */
    @ParameterizedTest
    @EnumSource(names = {"EDITION_2023", "EDITION_2024"})
    void theDefaultsOfAnEditionAreSupported(Edition edition) throws Exception {
        var response = respond(edition, 0, FeatureSet.newBuilder().build());
        assertThat(response.getError()).isEmpty();
        assertThat(response.getMaximumEdition()).isGreaterThanOrEqualTo(edition.getNumber());
        assertThat(response.getFile(0).getContent())
                .contains("@OnWire(1) Optional<Integer> first")
                .contains("@OnWire(2) List<Integer> second")
                .contains("@OnWire(3) Optional<Thing> third");
    }

    @Test
    void aFieldWithImplicitPresenceIsNotOptional() throws Exception {
        var implicit = FeatureSet.newBuilder().setFieldPresence(FieldPresence.IMPLICIT).build();
        var response = respond(Edition.EDITION_2023, 0, implicit);
        assertThat(response.getFile(0).getContent()).contains("@OnWire(1) int first");
    }

    @Test
    void theFeaturesOfProto2AreSupported() throws Exception {
        var required =
                FeatureSet.newBuilder().setFieldPresence(FieldPresence.LEGACY_REQUIRED).build();
        assertThat(respond(Edition.EDITION_2023, 0, required).getFile(0).getContent())
                .contains("type = \"required\") int first");
        var expanded =
                FeatureSet.newBuilder()
                        .setRepeatedFieldEncoding(RepeatedFieldEncoding.EXPANDED)
                        .build();
        assertThat(respond(Edition.EDITION_2023, 1, expanded).getFile(0).getContent())
                .contains("type = \"unpacked\") List<Integer> second");
        var delimited =
                FeatureSet.newBuilder().setMessageEncoding(MessageEncoding.DELIMITED).build();
        assertThat(respond(Edition.EDITION_2023, 2, delimited).getFile(0).getContent())
                .contains("UnknownFields unknownFields")
                .doesNotContain("third");
    }
}
