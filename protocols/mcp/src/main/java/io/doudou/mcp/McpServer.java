package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.Caller;
import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.Access;
import io.doudou.http.AccessOptions;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Handler;
import io.doudou.http.HttpOptions;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.dispatch.AdmittedCaller;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.Target;
import io.doudou.http.filter.Deadline;
import io.doudou.http.tool.OfferedTool;
import io.doudou.http.tool.RouteRequest;
import io.doudou.memory.Decoding;
import io.doudou.memory.DecodingBudget;
import io.doudou.option.Settings;
import io.doudou.protocol.Head;
import io.doudou.protocol.Incoming;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Reply;
import io.doudou.time.Breakpoints;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * The endpoint of the Model Context Protocol. Each request passes the filters once: a call those of
 * its tool's route, and any other request those of the endpoint. Thread-safe.
 */
final class McpServer implements Protocol.Server {

    private final String path;
    private final Dispatcher dispatcher;
    private final Function<Request, Map<String, OfferedTool>> tools;
    private final Origins origins;
    private final ProtectedResource resource;
    private final ToolReplies replies;
    private final Listing listing;
    private final Deadline deadline;
    private final Handler guarded;
    private final Handler open;

    /** The calls that run, so that one whose deadline passes gets a result with its id. */
    private final Map<Head, RpcRequest> running = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * Creates the endpoint at {@link McpOptions#PATH}.
     *
     * @param name of the server, as clients show it
     * @param tools the current ones for a request, by name and in a stable order
     * @throws IllegalArgumentException when a route has that path
     */
    McpServer(
            String name,
            Settings settings,
            Dispatcher dispatcher,
            Function<Request, Map<String, OfferedTool>> tools) {
        var own = settings.get(McpOptions.PATH);
        this.path = dispatcher.root() + own;
        this.dispatcher = dispatcher;
        this.tools = tools;
        this.origins = new Origins(settings);
        this.resource = new ProtectedResource(settings, path, this::concerned);
        this.replies =
                new ToolReplies(
                        resource,
                        (int) Math.min(settings.get(HttpOptions.BODY_BYTES_MAX), 1L << 30));
        this.listing = new Listing(name, settings);
        this.deadline =
                new Deadline(
                        Breakpoints.outlast(settings.get(HttpOptions.REQUEST_TIMEOUT)).toNanos());
        checkFree(own);
        var route = Route.of("Mcp", "POST", own, this::message).allowing(access(settings));
        this.guarded = dispatcher.envelope(route);
        this.open =
                dispatcher.endpointFor(Route.of("McpMetadata", "GET", own, this::other)).chain();
    }

    private void checkFree(String own) {
        for (var method : List.of("GET", "POST", "PUT", "PATCH", "DELETE")) {
            if (dispatcher.hasRoute(method, path)
                    && dispatcher
                            .find(method, Target.of(path))
                            .endpoint()
                            .route()
                            .path()
                            .equals(own)) {
                throw new IllegalArgumentException(
                        "%s is %s, but the route %s %s exists: choose another path"
                                .formatted(McpOptions.PATH.key(), own, method, own));
            }
        }
    }

    /** Clients log in only after a 401, so they must get one before they see a shorter list. */
    private Access access(Settings settings) {
        boolean isOpen = settings.get(AccessOptions.DEFAULT) == AccessOptions.Otherwise.ANYONE;
        return isOpen || !dispatcher.hasLogin() ? Access.ANYONE : Access.LOGGED_IN;
    }

    @Override
    public Protocol.@Nullable Admission admit(Head head) {
        var target = head.target();
        boolean isOwn =
                isAt(target, path)
                        || (resource.exists() && isAt(target, ProtectedResource.WELL_KNOWN + path));
        return isOwn ? Protocol.Admission.WHOLE : null;
    }

    private static boolean isAt(String target, String path) {
        if (!target.startsWith(path)) {
            return false;
        }
        int end = target.startsWith("/", path.length()) ? path.length() + 1 : path.length();
        return target.length() == end || target.charAt(end) == '?';
    }

    @Override
    public OptionalLong leftNanos(Head head) {
        return OptionalLong.of(deadline.nanos(FieldList.from(head.headers())));
    }

    @Override
    public Reply answer(Incoming incoming) throws Exception {
        return Decoding.scope(() -> reply(incoming));
    }

    private Reply reply(Incoming incoming) throws Exception {
        var request = request(incoming);
        if (!isMessage(request) || !origins.allow(request.headers())) {
            return replies.whole(open.handle(request), request);
        }
        var call = validCall(request);
        if (call != null) {
            return run(call, request, incoming.head());
        }
        Decoding.release();
        return replies.whole(guarded.handle(request), request);
    }

    private Request request(Incoming incoming) {
        var head = incoming.head();
        var headers = FieldList.from(head.headers()).copy();
        headers.remove("Accept-Encoding");
        var root = isAt(head.target(), path) ? dispatcher.root() : "";
        return new Request(
                head.method(),
                Target.of(head.target())
                        .path()
                        .substring(root.length())
                        .replaceFirst("(?<=.)/$", ""),
                Target.of(head.target()).query(),
                Map.of(),
                headers,
                new Body.Bytes(incoming.content()),
                incoming.remoteAddress(),
                incoming.scheme(),
                Request.Protocol.OTHER,
                null,
                null,
                "",
                root);
    }

    private static boolean isMessage(Request request) {
        return request.method().equals("POST") && !isForMetadata(request);
    }

    private static boolean isForMetadata(Request request) {
        return request.path().startsWith(ProtectedResource.WELL_KNOWN);
    }

    /** A call of a known tool whose arguments fit its schema. */
    private record ValidCall(RpcRequest message, OfferedTool tool, RouteRequest request) {}

    /** Null for any other message; {@link #message} says why, once the caller has been admitted. */
    private @Nullable ValidCall validCall(Request request) {
        try {
            var message = Decoding.charged(() -> parse(request));
            var tool = message.isCall() ? tools.apply(request).get(message.toolName()) : null;
            return tool == null
                    ? null
                    : new ValidCall(
                            message, tool, RouteRequests.of(tool.entry(), message, request));
        } catch (RpcError refused) {
            return null;
        } catch (Fault refused) {
            if (refused.equals(DecodingBudget.busy())
                    || refused.equals(DecodingBudget.tooLarge())) {
                throw refused;
            }
            return null;
        }
    }

    /** All tools for the metadata, and otherwise the one that is called. */
    private Collection<OfferedTool> concerned(Request request) {
        if (isForMetadata(request)) {
            return tools.apply(request).values();
        }
        try {
            var message = Decoding.chargedBriefly(() -> parse(request));
            var tool = message.isCall() ? tools.apply(request).get(message.toolName()) : null;
            return tool == null ? List.of() : List.of(tool);
        } catch (RpcError | Fault refused) {
            return List.of();
        }
    }

    private static RpcRequest parse(Request request) throws RpcError {
        return RpcRequest.of(
                request.headers(),
                request.body() instanceof Body.Bytes bytes ? bytes.content() : new byte[0]);
    }

    private Reply run(ValidCall call, Request request, Head head) throws Exception {
        running.put(head, call.message().withoutParams());
        try {
            var tool = call.tool();
            var caller = new AdmittedCaller();
            var response = caller.during(() -> tool.route().handle(call.request()));
            boolean isAdmitted = tool.isFor().test(caller.get()) && !tool.entry().hasOwnLogin();
            return replies.of(tool.entry(), call.message(), request, response, isAdmitted);
        } catch (Fault fault) {
            return replies.whole(call.message().response(ToolResults.failure(fault)), request);
        }
    }

    private Response message(Request request) {
        try {
            var message = Decoding.chargedBriefly(() -> parse(request));
            var current = tools.apply(request);
            return message.isCall()
                    ? refuse(message, current.get(message.toolName()))
                    : listing.answer(message, current);
        } catch (RpcError error) {
            return error.response();
        }
    }

    private static Response refuse(RpcRequest call, @Nullable OfferedTool tool) throws RpcError {
        if (tool == null) {
            throw new RpcError(
                    200, call.id(), RpcError.INVALID_PARAMS, "Unknown tool: " + call.toolName());
        }
        // Only the callers of a tool may learn of its arguments.
        if (!tool.isFor().test(Caller.current())) {
            throw Caller.current().isKnown()
                    ? new Fault(403, "access.denied", "The caller is not allowed to do this.")
                    : new Fault(401, "login.missing", "This operation requires authentication.");
        }
        try {
            ToolArguments.checked(tool.entry(), call.params().at("arguments"));
            return call.response(
                    ContentBlocks.errorResult(
                            "The tool has just changed, and did not run. Call it again."));
        } catch (Fault invalid) {
            return call.response(ToolResults.failure(invalid));
        }
    }

    /** Answers the requests that need no login: refusals, preflights and the metadata. */
    private Response other(Request request) {
        if (!isForMetadata(request) && (isMessage(request) || !origins.allow(request.headers()))) {
            var text = "Pages of this origin may not call tools; name it in GDD_CORS_ORIGINS.";
            return new RpcError(403, Json.Literal.NULL, RpcError.INVALID_REQUEST, text).response();
        }
        var allowed = isForMetadata(request) ? "GET" : "POST";
        if (request.method().equals(allowed)) {
            return resource.metadata(request);
        }
        return Response.of(request.method().equals("OPTIONS") ? 204 : 405).with("Allow", allowed);
    }

    @Override
    public Reply refused(Head head, Outcome.Failed refusal) {
        var call = running.get(head);
        int status = refusal.fault().status();
        if (call == null || status == 401 || status == 403) {
            return Reply.problem(refusal);
        }
        var result =
                ToolResults.failure(status, FieldList.from(refusal.headers()), refusal.document());
        return Reply.of("application/json", call.result(result).compact().getBytes(UTF_8));
    }
}
