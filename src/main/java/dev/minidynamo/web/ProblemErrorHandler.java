package dev.minidynamo.web;

import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/** Answers the errors that Jetty reports, such as a malformed request, with problem details. */
public final class ProblemErrorHandler implements Request.Handler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        int status = response.getStatus();
        String path = ProblemException.excerpt(request.getHttpURI().getPath());
        Object message = request.getAttribute(ErrorHandler.ERROR_MESSAGE);
        String detail =
                switch (status) {
                    case 404 -> "there is no resource at " + path;
                    case 405 -> "this method is not supported at " + path;
                    default ->
                            "the server refused the request: "
                                    + ProblemException.excerpt(String.valueOf(message));
                };
        new ProblemException(status, detail).toResponse().send(response, callback);
        return true;
    }
}
