package dev.minidynamo.store.compatibility;

import dev.minidynamo.store.coordinator.DotChainCache;
import dev.minidynamo.store.coordinator.operation.WriteOutcome.Conflict;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.version.VersionSource;

/**
 * Assigns the version of a write with siblings for a coordinator of an older release, which then
 * sends the returned siblings to all replicas.
 */
public final class UpdateRequestHandler {

    private final VersionSource versionSource;
    private final DotChainCache chains;

    public UpdateRequestHandler(VersionSource versionSource, DotChainCache chains) {
        this.versionSource = versionSource;
        this.chains = chains;
    }

    public Reply assignVersion(Request.Update update) {
        Siblings context = update.change().context();
        if (versionSource.isTooFarAhead(context.version())) {
            return new Reply.Refused(Reason.CONFLICT, Conflict.FOREIGN_CONTEXT);
        }
        versionSource.observe(context.version());
        Version version = versionSource.next();
        if (version == null) {
            return new Reply.Refused(Reason.CLOCK_AHEAD, "this node may not assign versions now");
        }
        Siblings versioned = chains.add(update.key(), context, version);
        for (Cell.Live value : update.change().values()) {
            versioned = versioned.adding(value.withVersion(versioned.version()));
        }
        return new Reply.Found(versioned);
    }
}
