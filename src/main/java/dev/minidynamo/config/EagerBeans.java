package dev.minidynamo.config;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.LazyInitializationExcludeFilter;

/**
 * Disables {@code spring.main.lazy-initialization}. The constructors of a node's beans wait for the
 * event loop, so the loop would deadlock if it had to create a bean. The beans of a dashboard
 * subscribe to events, and would miss the first events if they were created late.
 */
public final class EagerBeans implements LazyInitializationExcludeFilter {

    @Override
    public boolean isExcluded(String name, BeanDefinition definition, Class<?> type) {
        return true;
    }
}
