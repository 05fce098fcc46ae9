package io.doudou.interop;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Builds the programs of go-micro before a class. With an empty cache that takes minutes, which
 * would count against the time limit of whichever test comes first.
 */
final class GoMicroBuilt implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        for (var release : GoMicro.values()) {
            var _ = release.program();
        }
    }
}
