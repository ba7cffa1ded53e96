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
 * Gives a request for {@code /control} to {@link ControlFormController} only if its {@code Accept}
 * header names HTML, as that of a browser does. Spring would also take {@code text/*} for HTML.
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
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        boolean html = accept != null && accept.contains(MediaType.TEXT_HTML_VALUE);
        return html ? List.of(MediaType.TEXT_HTML, MediaType.ALL) : MEDIA_TYPE_ALL_LIST;
    }
}
