package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.http.text.Percent;
import io.doudou.registry.Node;

/** One try of a call against one node, as a {@link CallFilter} sees it. Not thread-safe. */
@Api
public final class Attempt {

    private final String service;
    private final Node node;
    private final int number;
    private Outgoing request;
    private int status;

    public Attempt(String service, Node node, int number, Outgoing request) {
        this.service = service;
        this.node = node;
        this.number = number;
        this.request = request.withHeaders(request.headers().copy());
    }

    /** The name of the service. */
    public String service() {
        return service;
    }

    /** The node of this attempt. */
    public Node node() {
        return node;
    }

    /** 1 for the first attempt of a call. */
    public int number() {
        return number;
    }

    /** The {@linkplain Route#name() name of the route}, such as {@code PageUsers}. */
    public String method() {
        return request.name();
    }

    /** Sets a request header, replacing any with the same name. */
    public void header(String name, String value) {
        request.headers().set(name, value);
    }

    /** Adds a query parameter that is omitted from spans and logs. */
    public void query(String name, String value) {
        request = request.withParameter(Percent.encode(name) + "=" + Percent.encode(value));
    }

    /** The status of the response; 0 before it has begun. */
    public int status() {
        return status;
    }

    /** The request. */
    public Outgoing request() {
        return request;
    }

    /** Records the status when the response begins. */
    public void answered(int responseStatus) {
        status = responseStatus;
    }
}
