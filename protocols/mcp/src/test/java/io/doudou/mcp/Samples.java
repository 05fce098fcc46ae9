package io.doudou.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Fault;
import io.doudou.service.Content;
import io.doudou.service.Download;
import io.doudou.service.Service;
import io.doudou.service.Tool;
import io.doudou.service.ToolContent;
import io.doudou.stream.Source;

import java.util.List;

/** The tools that the conformance suite calls, under the names that it expects. */
@Service
public interface Samples {

    /** Returns a text. */
    @Tool("test_simple_text")
    String getText();

    /** Returns an image. */
    @Tool("test_image_content")
    @Content("image/png")
    byte[] getImage();

    /** Returns a sound. */
    @Tool("test_audio_content")
    ToolContent getSound();

    /** Returns a file. */
    @Tool("test_embedded_resource")
    Download getFile();

    /** Returns a text, an image and a file. */
    @Tool("test_multiple_content_types")
    List<ToolContent> getReport();

    /** Fails. */
    @Tool("test_error_handling")
    void fail();

    /** Returns three steps. */
    @Tool("test_tool_with_progress")
    Source<String> getSteps();

    /** Constant results. */
    final class Fixed implements Samples {

        private static final byte[] BYTES = {1, 2, 3};

        @Override
        public String getText() {
            return "A text.";
        }

        @Override
        public byte[] getImage() {
            return BYTES;
        }

        @Override
        public ToolContent getSound() {
            return ToolContent.of("audio/wav", BYTES);
        }

        @Override
        public Download getFile() {
            return Download.of("notes.txt", "text/plain", "A file.".getBytes(UTF_8));
        }

        // region: content
        @Override
        public List<ToolContent> getReport() {
            return List.of(
                    ToolContent.text("Sales rose in March."),
                    ToolContent.of("image/png", getImage()),
                    ToolContent.file("reports://march.csv", "text/csv", "1,bolt".getBytes(UTF_8)));
        }

        // endregion

        @Override
        public void fail() {
            throw new Fault(409, "sample.failed", "This tool always fails.");
        }

        @Override
        public Source<String> getSteps() {
            return Source.of(List.of("cut", "drill", "paint"));
        }
    }
}
