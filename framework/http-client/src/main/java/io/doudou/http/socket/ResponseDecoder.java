package io.doudou.http.socket;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.wire.BodyDecoder;
import io.doudou.http.wire.HeaderLines;
import io.doudou.http.wire.LineReader;
import io.doudou.http.wire.Step;
import io.netty.buffer.ByteBuf;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Decodes the responses on an HTTP/1 connection (RFC 9112), as strictly as the server decodes
 * requests: a response that is misread could reach the wrong caller. Confined to one connection.
 */
final class ResponseDecoder {

    static final int STATUS_LINE_BYTES_MAX = 4 << 10;
    static final int HEADER_BYTES_MAX = 64 << 10;
    static final int HEADER_COUNT_MAX = 256;

    /** How many interim responses (1xx) may precede the final one; no node needs more. */
    static final int INTERIM_MAX = 8;

    private enum State {
        STATUS_LINE,
        HEADER_LINE,
        BODY
    }

    private static final byte[] VERSION = "HTTP/1.".getBytes(StandardCharsets.US_ASCII);
    private static final int STATUS_AT = "HTTP/1.1 ".length();

    private final LineReader line = new LineReader();
    private final BodyDecoder body = new BodyDecoder(line, HEADER_BYTES_MAX);
    private HeaderList headers = new HeaderList();
    private HeaderLines lines = new HeaderLines(headers, HEADER_COUNT_MAX);
    private State state = State.STATUS_LINE;
    private boolean isHeadRequest;
    private boolean isUpgrade;
    private boolean isContinued;
    private boolean isHttp10;
    private int status;
    private int interims;

    /** Called when a request was sent, whose response follows. */
    void begin(String method) {
        begin(method, false);
    }

    /**
     * @param maySwitch whether a 101 is a final response
     */
    void begin(String method, boolean maySwitch) {
        isUpgrade = maySwitch;
        isContinued = false;
        isHeadRequest = method.equals("HEAD");
        interims = 0;
        state = State.STATUS_LINE;
        line.shrink();
        line.setLimit(STATUS_LINE_BYTES_MAX);
    }

    /**
     * Continues to decode {@code in} at its reader index.
     *
     * @throws Fault when the bytes are no valid response; the connection must then be closed
     */
    Step next(ByteBuf in) {
        while (true) {
            switch (state) {
                case STATUS_LINE -> {
                    if (!in.isReadable() || !line.read(in, ResponseDecoder::statusLineTooLong)) {
                        return Step.MORE;
                    }
                    statusLine();
                }
                case HEADER_LINE -> {
                    if (!in.isReadable() || !line.read(in, ResponseDecoder::headersTooLarge)) {
                        return Step.MORE;
                    }
                    if (headerLine()) {
                        return Step.HEAD;
                    }
                }
                case BODY -> {
                    return body.next(in);
                }
            }
        }
    }

    /** Whether a 100 has arrived. */
    boolean isContinued() {
        return isContinued;
    }

    /** Releases the memory of a connection on which no further response follows. */
    void end() {
        headers = new HeaderList();
        lines = new HeaderLines(headers, HEADER_COUNT_MAX);
        line.shrink();
    }

    int status() {
        return status;
    }

    HeaderList headers() {
        return headers;
    }

    /** How many bytes {@link Step#CONTENT} announced. */
    int contentBytes() {
        return body.contentBytes();
    }

    /** Whether the connection can be used again after this response. */
    boolean keepsConnection() {
        return !body.endsWithConnection()
                && !lines.hasConnectionClose()
                && (!isHttp10 || lines.hasKeepAlive());
    }

    /** Whether the response is complete if the connection ends now. */
    boolean endsWithConnection() {
        return state == State.BODY && body.endsWithConnection();
    }

    /** {@code HTTP/1.1 200 OK}; the reason phrase is ignored and may be missing. */
    private void statusLine() {
        var bytes = line.bytes();
        var length = line.length();
        if (!isVersion(bytes, length)) {
            throw malformed("It does not begin with HTTP/1.1 and a status.");
        }
        isHttp10 = bytes[VERSION.length] == '0';
        status = 0;
        for (int i = STATUS_AT; i < STATUS_AT + 3; i++) {
            status = 10 * status + bytes[i] - '0';
        }
        if (status < 100 || status > 599) {
            throw malformed("Its status is " + status + ".");
        }
        line.clear();
        line.setLimit(HEADER_BYTES_MAX);
        headers = new HeaderList();
        lines = new HeaderLines(headers, HEADER_COUNT_MAX);
        state = State.HEADER_LINE;
    }

    private static boolean isVersion(byte[] line, int length) {
        if (length < STATUS_AT + 3 || line[VERSION.length + 1] != ' ') {
            return false;
        }
        return Arrays.equals(line, 0, VERSION.length, VERSION, 0, VERSION.length)
                && isDigit(line[VERSION.length])
                && isDigit(line[STATUS_AT])
                && isDigit(line[STATUS_AT + 1])
                && isDigit(line[STATUS_AT + 2])
                && (length == STATUS_AT + 3 || line[STATUS_AT + 3] == ' ');
    }

    private static boolean isDigit(byte c) {
        return c >= '0' && c <= '9';
    }

    /** Reads a header line; returns whether the headers are complete. */
    private boolean headerLine() {
        if (line.length() > 0) {
            lines.add(line.bytes(), line.length());
            line.clear();
            return false;
        }
        if (status == 101 && isUpgrade) {
            return true;
        }
        if (status < 200) {
            interim();
            return false;
        }
        body.begin(bodyBytes());
        state = State.BODY;
        return true;
    }

    /** Skips an interim response; protocols are not switched here (RFC 9110, 15.2). */
    private void interim() {
        if (status == 101) {
            throw malformed("It switches to a protocol that was not requested.");
        }
        isContinued |= status == 100;
        if (++interims > INTERIM_MAX) {
            throw malformed("More than " + INTERIM_MAX + " interim responses came before it.");
        }
        line.setLimit(STATUS_LINE_BYTES_MAX);
        state = State.STATUS_LINE;
    }

    /** RFC 9112, 6.3. */
    private long bodyBytes() {
        if (lines.isChunked() && (lines.hasLength() || isHttp10)) {
            throw malformed(
                    "Its Transfer-Encoding cannot be combined with Content-Length or HTTP/1.0.");
        }
        if (isHeadRequest || status == 204 || status == 304) {
            return 0;
        }
        if (lines.isChunked()) {
            return BodyDecoder.CHUNKED;
        }
        return lines.hasLength() ? lines.length() : BodyDecoder.UNTIL_CLOSE;
    }

    private static Fault statusLineTooLong() {
        return malformed("Its status line is too long.");
    }

    private static Fault headersTooLarge() {
        return malformed("Its headers are larger than " + HEADER_BYTES_MAX + " bytes.");
    }

    static Fault malformed(String detail) {
        return new Fault(502, "answer.malformed", detail);
    }
}
