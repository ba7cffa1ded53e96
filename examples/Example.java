import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A client in plain Java: java examples/Example.java [URL [KEY]]. */
public final class Example {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private Example() {}

    public static void main(String[] args) throws Exception {
        String base = args.length > 0 ? args[0] : "http://127.0.0.1:9001";
        String key = args.length > 1 ? args[1] : "greeting-java";
        String encoded = URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
        String url = base + "/kv?key=" + encoded;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        HttpResponse<String> put = send(request.PUT(BodyPublishers.ofString("hello")));
        System.out.println("put " + put.statusCode() + ", " + header(put, "Dynamo-Replicas"));
        HttpResponse<String> got = send(request.GET());
        System.out.println("get " + got.statusCode() + ", " + got.body());
        System.out.println("delete " + send(request.DELETE()).statusCode());
        System.out.println("get " + send(request.GET()).statusCode());
        System.out.println("cart " + cart(URI.create(base + "/kv?key=cart%2F" + encoded)));
        System.out.println("many " + many(base, "many%2F" + encoded + "%2F"));
    }

    /** One request stores many keys, and another one lists them with their values. */
    private static String many(String base, String prefix) throws Exception {
        String lines =
                """
                {"keyEncoded":"%1$s0","value":"one"}
                {"keyEncoded":"%1$s1","value":"two"}
                """
                        .formatted(prefix);
        send(HttpRequest.newBuilder(URI.create(base + "/kv")).POST(BodyPublishers.ofString(lines)));
        URI list = URI.create(base + "/kv?values=true&prefix=" + prefix);
        return String.join(", ", values(send(HttpRequest.newBuilder(list))));
    }

    /** Keys that begin with "cart/" keep both values until one who has read them writes. */
    private static String cart(URI cart) throws Exception {
        send(HttpRequest.newBuilder(cart).PUT(BodyPublishers.ofString("milk")));
        send(HttpRequest.newBuilder(cart).PUT(BodyPublishers.ofString("bread")));
        HttpResponse<String> both = send(HttpRequest.newBuilder(cart));
        if (both.statusCode() == 300) {
            Set<String> things = new TreeSet<>();
            values(both).forEach(value -> things.addAll(List.of(value.split(", "))));
            send(
                    HttpRequest.newBuilder(cart)
                            .header("Dynamo-Context", header(both, "Dynamo-Context"))
                            .PUT(BodyPublishers.ofString(String.join(", ", things))));
        }
        return send(HttpRequest.newBuilder(cart)).body();
    }

    /** Returns the values in an answer. A real program would use a library for JSON. */
    private static List<String> values(HttpResponse<String> answer) {
        Pattern value = Pattern.compile("\"value\":\"([^\"]*)\"");
        return value.matcher(answer.body()).results().map(found -> found.group(1)).toList();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }
}
