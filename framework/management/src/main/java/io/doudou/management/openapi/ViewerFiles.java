package io.doudou.management.openapi;

import java.io.IOException;

/** The files of Swagger UI, which are in this jar. */
public enum ViewerFiles {
    SCRIPT("swagger-ui-bundle.js"),
    STYLE("swagger-ui.css");

    private final String fileName;

    ViewerFiles(String fileName) {
        this.fileName = fileName;
    }

    public String fileName() {
        return fileName;
    }

    public byte[] read() throws IOException {
        try (var in = ViewerFiles.class.getResourceAsStream("/io/doudou/management/" + fileName)) {
            if (in == null) {
                throw new IOException("the jar of doudou-management lacks " + fileName);
            }
            return in.readAllBytes();
        }
    }
}
