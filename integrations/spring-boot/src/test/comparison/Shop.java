package shop;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.jackson.JsonMixin;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.http.RequestEntity;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.*;

/** An ordinary application, which .ci/comparison runs with and without the starter. It names nothing of Swell. */
@SpringBootApplication
@RestController
public class Shop {

    public record Customer(String name, String passwordHash, List<String> tags, String nickname) {}

    @JsonMixin(Customer.class)
    interface WithoutPassword {
        @JsonIgnore
        String passwordHash();
    }

    static class Failure extends RuntimeException implements ExitCodeGenerator {
        @Override
        public int getExitCode() {
            return 7;
        }
    }

    static final Customer ANN = new Customer("Ann <Ä>", "made-up-hash", List.of("tea"), null);

    private final ApplicationContext context;

    Shop(ApplicationContext context) {
        this.context = context;
    }

    public static void main(String[] arguments) {
        String port = SpringApplication.run(Shop.class, arguments).getEnvironment().getProperty("local.server.port");
        System.out.println("STARTED " + port + ".");
    }

    @Bean
    ApplicationRunner failIfAsked() {
        return arguments -> {
            if (arguments.containsOption("fail")) {
                System.out.println("STARTED to fail.");
                throw new Failure();
            }
        };
    }

    @GetMapping("/customer")
    Customer customer() {
        return ANN;
    }

    @PostMapping("/customer")
    Customer save(@RequestBody Customer customer) {
        return customer;
    }

    @GetMapping("/text")
    ResponseEntity<String> text() {
        return ResponseEntity.ok().eTag("\"1\"").header("Set-Cookie", "cart=1").body("tea ".repeat(10_000));
    }

    @GetMapping("/moved")
    ResponseEntity<Void> moved() {
        return ResponseEntity.status(HttpStatus.FOUND).header("Location", "/customer").build();
    }

    @GetMapping("/broken")
    String broken() {
        throw new IllegalStateException("as planned");
    }

    @GetMapping("/async")
    CompletableFuture<Customer> async() {
        return CompletableFuture.supplyAsync(() -> ANN, after(Duration.ofMillis(20)));
    }

    @GetMapping("/slow")
    CompletableFuture<String> slow() {
        System.out.println("SLOW REQUEST RUNS");
        return CompletableFuture.supplyAsync(() -> "done", after(Duration.ofSeconds(2)));
    }

    /** What a client has sent. */
    @PostMapping(path = "/echo", produces = "application/json")
    Map<String, String> echo(RequestEntity<String> request) {
        var headers = request.getHeaders();
        return Map.of("sent", headers.getAccept() + " " + headers.getContentType() + " " + headers.get("User-Agent") + " " + request.getBody());
    }

    @PostMapping("/state/{ready}/{alive}")
    void state(@PathVariable ReadinessState ready, @PathVariable LivenessState alive) {
        AvailabilityChangeEvent.publish(context, ready);
        AvailabilityChangeEvent.publish(context, alive);
    }

    private static Executor after(Duration time) {
        return CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
