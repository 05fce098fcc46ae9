package notes;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;

class NotesTest {

    @Test
    void anAgentSavesAndFindsNotesButCannotRemoveThem() throws Exception {
        var settings = Settings.load(new String[0], Map.of(), Path.of(""));
        var note = "{'note':{'title':'tea','text':'buy green tea'}}";
        try (var app =
                Application.onFreePort(settings).serve(NoteServiceRoutes.of(new Notes())).start()) {
            assertThat(call(app, "save_note", note)).contains("Done.");
            assertThat(call(app, "save_note", note)).contains("note.exists", "choose another");
            assertThat(call(app, "deleteNotes", "{}")).contains("Unknown tool");
            assertThat(call(app, "getNotes", "{'word':'green'}")).contains("buy green tea");
        }
    }

    private static String call(Application app, String tool, String arguments) throws Exception {
        var message =
                "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':%s}}"
                        .formatted(tool, arguments);
        var request =
                HttpRequest.newBuilder(URI.create(app.address() + "/mcp"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(message.replace('\'', '"')));
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
