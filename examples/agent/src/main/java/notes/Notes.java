package notes;

import io.doudou.app.Application;
import io.doudou.fault.Fault;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The notes, in memory. {@code .env} turns the tools on, at {@code /mcp}. */
public final class Notes implements NoteService {

    private final Map<String, Note> byTitle = new ConcurrentSkipListMap<>();

    public static void main(String[] args) {
        Application.from(args).serve(NoteServiceRoutes.of(new Notes())).run();
    }

    @Override
    public List<Note> getNotes(String word) {
        return byTitle.values().stream()
                .filter(note -> note.title().contains(word) || note.text().contains(word))
                .toList();
    }

    @Override
    public void postNote(Note note) {
        if (byTitle.putIfAbsent(note.title(), note) != null) {
            throw new Fault(409, "note.exists", "A note has this title; choose another.");
        }
    }

    @Override
    public void deleteNotes() {
        byTitle.clear();
    }
}
