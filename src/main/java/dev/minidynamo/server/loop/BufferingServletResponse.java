package dev.minidynamo.server.loop;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A response that keeps what the servlets write, so that writing never waits for the client. The
 * gate sends it when the servlets have finished.
 *
 * <p>Unlike the event loop, a thread of the web server may wait for the client. If such a thread
 * serves the request, three kinds of body are not kept but sent as they are written: a stream of
 * events, a very long body, and a body that another thread writes later.
 */
public final class BufferingServletResponse extends Response.Wrapper {

    /** The size beyond which a thread that may wait streams the body, to save memory. */
    private static final int MAX_BUFFERED_BYTES = 2 << 20;

    private enum State {
        EMPTY,
        COLLECTING,
        STREAMING
    }

    private final boolean mayWait;
    private final Thread servletThread = Thread.currentThread();
    private volatile State state = State.EMPTY;
    private byte[] bytes = BufferUtil.EMPTY_BYTES;
    private int length;

    /** Must be called on the thread that calls the servlets. */
    public BufferingServletResponse(Request request, Response response, boolean mayWait) {
        super(request, response);
        this.mayWait = mayWait;
    }

    @Override
    public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
        if (state == State.STREAMING) {
            super.write(last, content, callback);
            return;
        }
        if (content != null) {
            append(content);
        }
        if (mayWait
                && !last
                && (length > MAX_BUFFERED_BYTES
                        || isEventStream()
                        || !Thread.currentThread().equals(servletThread))) {
            state = State.STREAMING;
            super.write(false, takeBody(), callback);
        } else {
            state = State.COLLECTING;
            callback.succeeded();
        }
    }

    private void append(ByteBuffer content) {
        int end = length + content.remaining();
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
        }
        content.get(bytes, length, end - length);
        length = end;
    }

    private boolean isEventStream() {
        String type = getHeaders().get(HttpHeader.CONTENT_TYPE);
        return type != null && type.startsWith("text/event-stream");
    }

    /** Removes and returns what has been written and not sent. */
    public ByteBuffer takeBody() {
        ByteBuffer body = ByteBuffer.wrap(bytes, 0, length);
        bytes = BufferUtil.EMPTY_BYTES;
        length = 0;
        return body;
    }

    @Override
    public boolean isCommitted() {
        return state != State.EMPTY;
    }
}
