package dev.minidynamo.node.observe;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

import java.io.IOException;

/**
 * Serves {@code /actuator} with a servlet that has its own Spring context, because Actuator needs
 * other message converters than the controllers of a node.
 */
@Configuration(proxyBeanMethods = false)
public class ActuatorServlet {

    @Bean
    ServletRegistrationBean<DispatcherServlet> actuator() {
        AnnotationConfigWebApplicationContext context = new AnnotationConfigWebApplicationContext();
        context.register(ObserveConfiguration.class);
        ServletRegistrationBean<DispatcherServlet> servlet =
                new ServletRegistrationBean<>(new DispatcherServlet(context), "/actuator/*");
        servlet.setName("actuator");
        return servlet;
    }

    /** Serves the list of endpoints at {@code /actuator} too, without a final slash. */
    @Bean
    ServletRegistrationBean<HttpServlet> actuatorIndex() {
        return new ServletRegistrationBean<>(new Index(), "/actuator");
    }

    private static final class Index extends HttpServlet {

        private static final long serialVersionUID = 1L;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response)
                throws ServletException, IOException {
            request.getRequestDispatcher("/actuator/").forward(request, response);
        }
    }
}
