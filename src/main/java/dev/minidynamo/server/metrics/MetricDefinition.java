package dev.minidynamo.server.metrics;

record MetricDefinition(String name, String unit, String description) {}
