package dev.minidynamo.config;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.LazyInitializationExcludeFilter;

/**
 * Disables {@code spring.main.lazy-initialization}. The constructors of a node's beans wait for the
 * event loop, which would deadlock if it needed a bean meanwhile. Those of a dashboard subscribe to
 * events, and would miss the first ones.
 */
public final class EagerBeans implements LazyInitializationExcludeFilter {

    @Override
    public boolean isExcluded(String name, BeanDefinition definition, Class<?> type) {
        return true;
    }
}
