package io.doudou.mcp;

import io.doudou.call.Caller;
import io.doudou.service.Service;
import io.doudou.service.Tool;

import jakarta.annotation.security.RolesAllowed;

/** Tools that need different scopes. */
@Service
public interface Vault {

    /** Says who reads. */
    @Tool
    @RolesAllowed("vault.read")
    String getReader();

    /** Empties the vault. */
    @Tool
    @RolesAllowed("vault.write")
    void deleteAll();

    /** Keeps nothing. */
    final class Empty implements Vault {
        @Override
        public String getReader() {
            return Caller.current().name();
        }

        @Override
        public void deleteAll() {}
    }
}
