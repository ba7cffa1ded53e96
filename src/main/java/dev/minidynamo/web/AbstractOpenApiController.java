package dev.minidynamo.web;

import jakarta.servlet.http.HttpServletResponse;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * Serves the OpenAPI description at {@code /v3/api-docs}, and a page that shows it at {@code
 * /swagger-ui.html}. The description is written by hand, because Spring cannot derive it from the
 * controller of {@code /kv}, which reads the raw request.
 *
 * <p>{@code ContractIT} checks the description against real responses.
 */
public abstract class AbstractOpenApiController {

    /** Changes the description for a server that is no node. */
    protected void adapt(Map<String, Object> description) {}

    @GetMapping("/v3/api-docs")
    ResponseEntity<Map<String, Object>> description() throws IOException {
        try (InputStream in = new ClassPathResource("api/openapi.yaml").getInputStream()) {
            Map<String, Object> description =
                    new Yaml(new SafeConstructor(new LoaderOptions())).load(in);
            adapt(description);
            return ResponseEntity.ok().contentType(MediaType.APPLICATION_JSON).body(description);
        }
    }

    @GetMapping("/swagger-ui.html")
    void page(HttpServletResponse response) throws IOException {
        send("api/swagger-ui.html", "text/html", response);
    }

    @GetMapping("/swagger-ui/start.js")
    void script(HttpServletResponse response) throws IOException {
        send("api/start.js", "text/javascript", response);
    }

    /** Serves the files of Swagger UI, whose folder name contains their version. */
    @GetMapping("/swagger-ui/{file:swagger-ui[.]css|swagger-ui-bundle[.]js}")
    void asset(@PathVariable String file, HttpServletResponse response) throws IOException {
        String version =
                PropertiesLoaderUtils.loadAllProperties(
                                "META-INF/maven/org.webjars/swagger-ui/pom.properties")
                        .getProperty("version");
        send(
                "META-INF/resources/webjars/swagger-ui/" + version + "/" + file,
                file.endsWith("css") ? "text/css" : "text/javascript",
                response);
    }

    private static void send(String resource, String type, HttpServletResponse response)
            throws IOException {
        response.setContentType(type + ";charset=utf-8");
        response.getOutputStream().write(new ClassPathResource(resource).getContentAsByteArray());
    }
}
