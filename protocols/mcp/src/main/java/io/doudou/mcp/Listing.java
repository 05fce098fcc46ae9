package io.doudou.mcp;

import io.doudou.call.Caller;
import io.doudou.codec.tree.Json;
import io.doudou.http.Response;
import io.doudou.http.tool.OfferedTool;
import io.doudou.option.Settings;

import java.util.Map;

/** Answers the requests that run no tool. Runs within the filters, so the caller is known. */
final class Listing {

    /** How long clients may keep the list. It changes with the registry, and with a reload. */
    private static final int TTL_MILLIS = 10_000;

    private final Json serverInfo;

    Listing(String name, Settings settings) {
        var version = settings.text("GDD_SERVICE_VERSION").filter(text -> !text.isEmpty());
        this.serverInfo = Json.object().put("name", name).put("version", version.orElse("0"));
    }

    Response answer(RpcRequest request, Map<String, OfferedTool> tools) throws RpcError {
        if (request.id().isNull()) {
            return Response.of(202);
        }
        return request.response(
                switch (request.method()) {
                    case "tools/list" -> cacheable(request, list(request, tools));
                    case "server/discover" -> discover(request);
                    case "initialize" -> initialize(request);
                    case "ping" -> only(!request.isStateless(), request);
                    default -> throw unknownMethod(request);
                });
    }

    private static Json.Members list(RpcRequest request, Map<String, OfferedTool> tools)
            throws RpcError {
        if (!request.params().at("cursor").text().isEmpty()) {
            throw new RpcError(
                    200,
                    request.id(),
                    RpcError.INVALID_PARAMS,
                    "The list has one page: send no cursor.");
        }
        var allowed = tools.values().stream().filter(tool -> tool.isFor().test(Caller.current()));
        return Json.object().put("tools", allowed.map(tool -> tool.entry().definition()).toList());
    }

    private Json cacheable(RpcRequest request, Json.Members result) {
        return request.isStateless()
                ? result.put("ttlMs", TTL_MILLIS)
                        .put("cacheScope", "private")
                        .put(
                                "_meta",
                                Json.object().put("io.modelcontextprotocol/serverInfo", serverInfo))
                : result;
    }

    private Json discover(RpcRequest request) throws RpcError {
        var result =
                only(request.isStateless(), request)
                        .put("supportedVersions", Json.texts(RpcRequest.REVISIONS));
        return cacheable(request, result.put("capabilities", capabilities()));
    }

    private Json initialize(RpcRequest request) throws RpcError {
        var wanted = request.params().at("protocolVersion").text();
        var known = RpcRequest.WITH_HANDSHAKE;
        return only(!request.isStateless(), request)
                .put("protocolVersion", known.contains(wanted) ? wanted : known.getFirst())
                .put("capabilities", capabilities())
                .put("serverInfo", serverInfo);
    }

    private static Json capabilities() {
        return Json.object().put("tools", Json.object());
    }

    /** An empty result, if the revision of the request has its method. */
    private static Json.Members only(boolean isInRevision, RpcRequest request) throws RpcError {
        if (!isInRevision) {
            throw unknownMethod(request);
        }
        return Json.object();
    }

    /** Clients with a handshake would take a 404 for the end of their session. */
    private static RpcError unknownMethod(RpcRequest request) {
        return new RpcError(
                request.isStateless() ? 404 : 200,
                request.id(),
                RpcError.METHOD_NOT_FOUND,
                "Method not found; this server has only tools.");
    }
}
