package dev.minidynamo.teaching.course;

import dev.minidynamo.store.ports.Scheduler;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/**
 * A correct step 7 that differs from course/Carts.java, to find false alarms. Its counters are
 * times. It has one kind of message, which exchanges carts in both directions, and waits for all
 * peers. A read repairs before it answers, and returns equal values only once.
 */
final class SecondCartSolution extends SecondSolution implements CartNode {

    private record Exchange(String key, Cart cart) {}

    @Override
    public void putCart(String key, String value, Map<String, Long> context, WriteClient client) {
        Map<String, Long> clock = new HashMap<>(absorb(key, new Cart(List.of(), context)).clock());
        List<Sibling> siblings = new ArrayList<>(carts().get(key).siblings());
        clock.put(me, now());
        siblings.addFirst(new Sibling(value, me, now()));
        carts().put(key, new Cart(siblings, clock));
        exchange(
                key,
                disks -> {
                    if (disks >= W) {
                        client.done();
                    }
                    client.fail(); // only the first call counts
                });
    }

    @Override
    public void getCart(String key, CartClient client) {
        exchange(
                key,
                disks -> {
                    if (disks < R) {
                        client.fail();
                    }
                    exchange(key, _ -> report(carts().getOrDefault(key, Cart.EMPTY), client));
                });
    }

    private static void report(Cart cart, CartClient client) {
        var values = new TreeSet<>(cart.siblings().stream().map(Sibling::value).toList());
        client.found(values, cart.clock());
    }

    /**
     * Exchanges a cart with all peers. Then calls {@code then} with the number of nodes that have
     * taken part, including this one.
     */
    private void exchange(String key, IntConsumer then) {
        List<String> reached = new ArrayList<>(List.of(me));
        Runnable finished = Scheduler.countdown(N - 1, () -> then.accept(reached.size()));
        for (String peer : nodes.stream().filter(node -> !node.equals(me)).toList()) {
            ask(
                    peer,
                    new Exchange(key, carts().getOrDefault(key, Cart.EMPTY)),
                    (Cart theirs) -> {
                        absorb(key, theirs);
                        reached.add(peer);
                        finished.run();
                    },
                    finished);
        }
    }

    @Override
    public Object answer(Record request) {
        return request instanceof Exchange(String key, Cart cart)
                ? absorb(key, cart)
                : super.answer(request);
    }

    private Cart absorb(String key, Cart theirs) {
        Cart mine = carts().getOrDefault(key, Cart.EMPTY);
        List<Sibling> siblings = new ArrayList<>();
        theirs.siblings().stream().filter(one -> isNewTo(mine, one)).forEach(siblings::add);
        mine.siblings().stream()
                .filter(one -> isNewTo(theirs, one) || theirs.siblings().contains(one))
                .forEach(siblings::add);
        Map<String, Long> clock = new HashMap<>();
        nodes.forEach(node -> clock.put(node, Math.max(timeOf(mine, node), timeOf(theirs, node))));
        carts().put(key, new Cart(siblings, clock));
        return carts().get(key);
    }

    private static boolean isNewTo(Cart cart, Sibling sibling) {
        return sibling.counter() > timeOf(cart, sibling.writer());
    }

    private static long timeOf(Cart cart, String node) {
        return cart.clock().getOrDefault(node, -1L);
    }
}
