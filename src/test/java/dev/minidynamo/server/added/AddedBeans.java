package dev.minidynamo.server.added;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** What a developer who knows Spring might add to a node. Only the component scan finds it. */
@Profile("added-beans")
@RestController
class AddedBeans implements WebMvcConfigurer {

    final AtomicInteger ticks = new AtomicInteger();

    /** A request with the parameter {@code block} waits for a permit. */
    final Semaphore permits = new Semaphore(0);

    final SseEmitter events = new SseEmitter(0L);

    private final Counter greetings;

    AddedBeans(MeterRegistry registry) {
        this.greetings = registry.counter("added.greetings");
    }

    @GetMapping("/added/greeting")
    Map<String, String> greet(@RequestParam String name) {
        greetings.increment();
        return Map.of("hello", name);
    }

    @GetMapping("/added/names/{name}")
    String name(@PathVariable String name) {
        return name;
    }

    @PostMapping("/added/files")
    long size(@RequestParam List<MultipartFile> file) {
        return file.stream().mapToLong(MultipartFile::getSize).sum();
    }

    @GetMapping("/added/thread")
    String thread() {
        return Thread.currentThread().getName();
    }

    @GetMapping("/added/later")
    CompletableFuture<Map<String, Integer>> later() {
        return CompletableFuture.supplyAsync(() -> Map.of("answer", 42));
    }

    @GetMapping("/added/events")
    SseEmitter events() throws IOException {
        events.send("first");
        return events;
    }

    @GetMapping("/added/missing")
    void missing() {
        throw new ResponseStatusException(HttpStatus.NOT_FOUND, "no such thing");
    }

    @ResponseStatus(code = HttpStatus.GONE, reason = "it is gone")
    static class GoneException extends RuntimeException {}

    @GetMapping("/added/gone")
    void gone() {
        throw new GoneException();
    }

    @GetMapping("/added/conflict")
    void conflict() {
        throw new ConcurrentModificationException();
    }

    @Profile("added-beans")
    @RestControllerAdvice
    static class Advice {

        @ExceptionHandler(ConcurrentModificationException.class)
        ResponseEntity<String> conflict() {
            return ResponseEntity.status(HttpStatus.CONFLICT).body("advised");
        }
    }

    @GetMapping("/added/checked")
    void checked() throws IOException {
        throw new IOException("a detail for the log");
    }

    @GetMapping("/added/stream")
    StreamingResponseBody stream(HttpServletResponse response) {
        return out -> {
            out.write("first\n".getBytes(StandardCharsets.UTF_8));
            response.flushBuffer(); // Spring ignores a flush of "out"
            permits.acquireUninterruptibly();
        };
    }

    @Scheduled(fixedDelay = 50)
    void tick() {
        ticks.incrementAndGet();
    }

    @Bean
    HealthIndicator addedHealthIndicator() {
        return () -> Health.up().build();
    }

    @Bean
    Filter parameterReader() {
        return (request, response, chain) -> {
            if (request.getParameter("block") != null) {
                permits.acquireUninterruptibly();
            }
            ((HttpServletResponse) response).setHeader("Filtered", "yes");
            chain.doFilter(request, response);
        };
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(
                new HandlerInterceptor() {
                    @Override
                    public boolean preHandle(
                            HttpServletRequest request, HttpServletResponse response, Object to) {
                        response.setHeader("Intercepted", "yes");
                        return true;
                    }
                });
    }
}
