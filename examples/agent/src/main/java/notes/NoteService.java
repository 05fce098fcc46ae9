package notes;

import io.doudou.service.Service;
import io.doudou.service.Tool;

import java.util.List;

// region: interface
/** Keeps notes. */
@Service
public interface NoteService {

    record Note(String title, String text) {}

    /**
     * Finds notes by a word.
     *
     * @param word a word of the title or the text
     */
    @Tool
    List<Note> getNotes(String word);

    /**
     * Saves a new note.
     *
     * @throws Fault 409 note.exists when a note has that title
     */
    @Tool("save_note")
    void postNote(Note note);

    /** Removes all notes. No tool, so agents neither see nor call it. */
    void deleteNotes();
}
// endregion
