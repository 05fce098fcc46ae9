package io.doudou.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URISyntaxException;

/** The same API in OpenAPI 3.0 and in 3.1, which uses JSON Schema, gives the same sources. */
class TwinDocumentTest {

    @Test
    void clientsOfBothVersionsAreTheSame() throws IOException, URISyntaxException {
        var old = DocumentSources.toCall(CalledDocument.resource("/depot/depot.yaml"), "");
        var twin = DocumentSources.toCall(CalledDocument.resource("/depot/depot31.yaml"), "");
        assertThat(twin.files()).containsExactlyInAnyOrderEntriesOf(old.files());
        assertThat(twin.omissions())
                .hasSize(old.omissions().size() + 1)
                .anySatisfy(each ->
                        assertThat(each.toString())
                                .endsWith(
                                        "webhooks is left out: these are requests that the"
                                                + " service sends"));
    }

    @Test
    void servicesOfBothVersionsAreTheSame() throws IOException, URISyntaxException {
        var old = DocumentSources.toServe(CalledDocument.resource("/depot/depot.yaml"), "");
        var twin = DocumentSources.toServe(CalledDocument.resource("/depot/depot31.yaml"), "");
        assertThat(twin.files()).containsExactlyInAnyOrderEntriesOf(old.files());
        assertThat(twin.files().get("Label.java"))
                .contains("@Example(\"Fragile\") @Nullable String text")
                .contains("@Min(1L) long copies");
    }
}
