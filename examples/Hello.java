// DEFAULTS 0.8.0
import io.doudou.app.Application;
import io.doudou.service.Service;

@Service
interface Greetings {
    record Greeting(String text) {}

    Greeting getGreeting(String name); // GET /greeting?name=Ada
}

class Hello implements Greetings {
    public Greeting getGreeting(String name) {
        return new Greeting("Hello, " + name + "!");
    }

    void main(String[] args) {
        Application.from(args).serve(GreetingsRoutes.of(this)).run();
    }
}
