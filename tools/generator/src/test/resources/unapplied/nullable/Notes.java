package nullable;

import io.doudou.service.Service;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

@Service
public interface Notes {
    record Note(
            @Nullable @NotBlank String title, // ? @NotBlank does not refuse a missing
            @Nullable @Size(min = 1) String remark,
            @NotBlank String text) {}

    void postNote(Note note);

    String getNote(@Nullable @NotEmpty String title); // ? @NotEmpty does not refuse a missing
}
