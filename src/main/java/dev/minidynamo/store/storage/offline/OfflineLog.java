package dev.minidynamo.store.storage.offline;

import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.ReadOnlySegment;

import java.util.List;

/**
 * One log of an {@link OfflineFolder}: the store, the hints for one target, or one file of values
 * that were set aside. A record can replace only earlier records of the same log.
 */
record OfflineLog(List<ReadOnlySegment> segments, CellRecord.Format format, boolean setAside) {}
