package dev.minidynamo.dashboard.control.web;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.HttpMediaTypeNotAcceptableException;
import org.springframework.web.accept.HeaderContentNegotiationStrategy;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.util.UrlPathHelper;

import java.util.List;

/**
 * Allows a JSON response to a request for {@code /control}, whatever its {@code Accept} header
 * says. If the header names HTML, as a browser's header does, {@link FormResponses} replaces the
 * JSON.
 */
public final class ControlContentNegotiation extends HeaderContentNegotiationStrategy {

    @Override
    public List<MediaType> resolveMediaTypes(NativeWebRequest request)
            throws HttpMediaTypeNotAcceptableException {
        HttpServletRequest servlet = (HttpServletRequest) request.getNativeRequest();
        if (!UrlPathHelper.defaultInstance
                .getPathWithinApplication(servlet)
                .startsWith("/control/")) {
            return super.resolveMediaTypes(request);
        }
        return acceptsHtml(servlet)
                ? List.of(MediaType.TEXT_HTML, MediaType.ALL)
                : MEDIA_TYPE_ALL_LIST;
    }

    /**
     * Whether the request explicitly accepts HTML. Spring's own check would also match {@code
     * text/*}.
     */
    static boolean acceptsHtml(HttpServletRequest request) {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        return accept != null && accept.contains(MediaType.TEXT_HTML_VALUE);
    }
}
