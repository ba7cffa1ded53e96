package dev.minidynamo.server.added;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletContextInitializerBeans;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** A node can be tested in Spring's usual way, without a web server. */
@SpringBootTest
@AutoConfigureMockMvc
@ActiveProfiles("added-beans")
@DirtiesContext
class MockMvcTest {

    @Autowired MockMvcTester mvc;

    @Test
    void keysAreWrittenReadAndListed() {
        assertThat(mvc.put().uri("/kv/hello").contentType("text/plain").content("world"))
                .hasStatus(204);
        assertThat(mvc.get().uri("/kv/hello"))
                .hasContentType("text/plain")
                .hasBodyTextEqualTo("world");
        assertThat(mvc.get().uri("/kv?prefix=h")).bodyText().contains("\"key\":\"hello\"");
        assertThat(mvc.get().uri("/kv/hello?r=9")).hasStatus(400);
    }

    /** Each filter would slow down every request for a key. */
    @Test
    void springBootAddsNoFilter(@Autowired ConfigurableApplicationContext context) {
        assertThat(new ServletContextInitializerBeans(context.getBeanFactory()))
                .filteredOn(bean ->
                        bean instanceof FilterRegistrationBean<?> filter && filter.isEnabled())
                .map(bean -> ((FilterRegistrationBean<?>) bean).getFilter().getClass().getName())
                .singleElement()
                .asString()
                .contains("AddedBeans");
    }

    @Test
    void otherControllersAnswer() {
        assertThat(mvc.get().uri("/health")).hasBodyTextEqualTo("ok");
        assertThat(mvc.get().uri("/added/later")).hasBodyTextEqualTo("{\"answer\":42}");
    }
}
