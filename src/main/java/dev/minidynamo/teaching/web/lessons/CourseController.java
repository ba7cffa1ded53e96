package dev.minidynamo.teaching.web.lessons;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Serves the texts of the course "Build your own Dynamo", and a student's last failed run. */
@RestController
class CourseController {

    /** The grader writes this file, below the folder of the sources. */
    private final Resource failedRun = new FileSystemResource("target/course.json");

    /** Returns the guide or a solution as plain text, which browsers show and do not download. */
    @GetMapping("/course/{name:course\\.md|Dynamo\\.java|Carts\\.java}")
    ResponseEntity<Resource> text(@PathVariable String name) {
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType("text/plain;charset=UTF-8"))
                .body(new ClassPathResource("course/" + name));
    }

    @GetMapping("/simulate/course")
    ResponseEntity<Resource> failedRun() {
        if (!failedRun.exists()) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND,
                    "There is no failed run to show. If the grader has just printed this link, this"
                            + " program was started in another folder or in a container. Then open"
                            + " the file target/course.json in the list of lessons.");
        }
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .cacheControl(CacheControl.noStore())
                .body(failedRun);
    }
}
