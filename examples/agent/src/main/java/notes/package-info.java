/** Notes that an AI agent keeps, through tools. Begin with {@link notes.NoteService}. */
@NullMarked
package notes;

import org.jspecify.annotations.NullMarked;
