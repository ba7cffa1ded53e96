package dev.minidynamo.server.metrics;

record Metric(String name, String unit, String description) {}
