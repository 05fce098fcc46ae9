package io.doudou.gateway;

import io.doudou.service.Authenticated;
import io.doudou.service.Get;
import io.doudou.service.Public;
import io.doudou.service.Service;
import io.doudou.service.Tool;
import io.doudou.stream.Source;

import jakarta.annotation.security.PermitAll;

/** A public service that names its caller. */
@Service("ledger")
public interface Ledger {

    record Visit(String caller, boolean hasCertificate, String metadata) {}

    /** Names the caller. */
    @Tool
    @Public
    @PermitAll
    @Get("/visit")
    Visit visit();

    @Public
    @PermitAll
    Source<Visit> visits(Source<Visit> sent);

    @Public
    @Authenticated
    @Get("/totals")
    Visit totals();
}
