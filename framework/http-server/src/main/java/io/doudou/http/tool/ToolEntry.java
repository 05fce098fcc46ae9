package io.doudou.http.tool;

import io.doudou.codec.tree.Json;

/** One tool as the generator describes it. Never changed, and so thread-safe. */
public record ToolEntry(Json json) {

    public String name() {
        return definition().at("name").text();
    }

    /** The HTTP method of its route. */
    public String method() {
        return json.at("method").text();
    }

    /** The path of its route, with variables in braces. */
    public String path() {
        return json.at("path").text();
    }

    /** Returns a copy under another name and path. */
    public ToolEntry at(String name, String path) {
        return new ToolEntry(
                json.copy()
                        .put("path", path)
                        .put("definition", definition().copy().put("name", name)));
    }

    /** The tool as clients get it. */
    public Json definition() {
        return json.at("definition");
    }

    /** The part of the request with that argument: path, query, form or body. */
    public String place(String argument) {
        return json.at("places", argument).text();
    }

    /** Whether an empty string is a value of this argument; routes take it for none otherwise. */
    public boolean takesEmptyText(String argument) {
        return json.at("texts").elements().contains(new Json.Text(argument));
    }

    /** The form of its result: nothing, text, object, value, stream, content or file. */
    public String result() {
        return json.at("result").text();
    }

    /** Whether its route checks a login that the list of tools does not reflect. */
    public boolean hasOwnLogin() {
        return json.at("ownLogin").isTrue();
    }

    public boolean isStream() {
        return result().equals("stream");
    }
}
