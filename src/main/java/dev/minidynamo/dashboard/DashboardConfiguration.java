package dev.minidynamo.dashboard;

import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;

import org.springframework.context.annotation.Configuration;
import org.springframework.http.CacheControl;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.resource.ContentVersionStrategy;

/**
 * The Spring beans of the dashboard. The command that starts the dashboard must provide the beans
 * {@link ProcessSupervisor}, {@link ClusterConfig} and {@code NodeClient}.
 */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class DashboardConfiguration implements WebMvcConfigurer {

    /**
     * Makes browsers ask before each use whether a script or style has changed. The server compares
     * hashes of the content, because every build gives its files the same date. The names of the
     * files cannot contain a version, because modules import each other by name.
     */
    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        for (String folder : new String[] {"css", "img", "js", "vendor"}) {
            registry.addResourceHandler("/" + folder + "/**")
                    .addResourceLocations("classpath:/static/" + folder + "/")
                    .setCacheControl(CacheControl.noCache())
                    .setUseLastModified(false)
                    .setEtagGenerator(new ContentVersionStrategy()::getResourceVersion);
        }
    }
}
