package dev.minidynamo.server.admin;

import dev.minidynamo.web.AbstractOpenApiController;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import java.net.URI;

/** Serves the description of the whole API of a node. */
@RestController
public class OpenApiController extends AbstractOpenApiController {

    /** Leads a visitor who opens the address of a node to the description of its API. */
    @GetMapping("/")
    ResponseEntity<Void> redirectToPage() {
        return ResponseEntity.status(HttpStatus.FOUND)
                .location(URI.create("swagger-ui.html"))
                .build();
    }
}
