/**
 * The hooks by which Jetty and Spring MVC run on the node's event loop. Without them, each request
 * for a key would pass from thread to thread several times, which lowers the throughput. In return,
 * nothing on its way may block. A request meets the hooks in this order:
 *
 * <ol>
 *   <li>{@link EventLoopConnector} lets the loop read the socket, in place of Jetty's selector and
 *       thread pool. {@link ConnectionLimiter} limits these sockets.
 *   <li>{@code NodeRequestGate} reads the whole body, so that no servlet waits for it. It calls
 *       Spring on the loop if the {@code NodeRoute} says so. It then keeps a failure of the
 *       connection from the servlets, because Jetty would end the request on another thread.
 *   <li>{@link AsyncResponseHandler} writes the result of the controller on the loop, without
 *       Spring's second dispatch.
 *   <li>{@link BufferingServletResponse} collects what is written, so that no servlet waits for the
 *       client. The gate sends it.
 * </ol>
 */
@NullMarked
package dev.minidynamo.server.loop;

import org.jspecify.annotations.NullMarked;
