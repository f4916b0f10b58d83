package com.rechain.dao.devstack.demo;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.demo.DemoScript.Person;
import com.rechain.dao.devstack.launch.Parallel;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The people of the demo, each with an account and an access token. */
final class DemoPeople {
    /** Access tokens are valid for ten minutes. On a slow machine the demo takes longer. */
    private static final Duration RENEWED_AFTER = Duration.ofMinutes(5);

    private final DemoScript script;
    private final ApiClient anonymous;
    private final Clock clock;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();

    private record Session(SignedIn person, Instant since) {}

    DemoPeople(DemoScript script, ApiClient anonymous, Clock clock) {
        this.script = script;
        this.anonymous = anonymous;
        this.clock = clock;
    }

    DemoScript script() {
        return script;
    }

    /** Signs these users in, registering those who have no account yet. */
    void registerAndSignIn(Collection<String> handles) {
        List<Person> notSignedIn =
                script.people().stream()
                        .filter(person ->
                                handles.contains(person.handle())
                                        && !sessions.containsKey(person.handle()))
                        .toList();
        Parallel.map(notSignedIn, this::register);
    }

    /** The signed-in user with this handle. Signs in again before the access token expires. */
    SignedIn get(String handle) {
        Session session = sessions.get(handle);
        if (session == null || session.since().plus(RENEWED_AFTER).isBefore(clock.instant())) {
            String email = DemoScript.email(handle);
            SignedIn person = SignedIn.signIn(anonymous, email, script.password());
            session = new Session(person, clock.instant());
            sessions.put(handle, session);
        }
        return session.person();
    }

    private SignedIn register(Person person) {
        Map<String, String> account = new HashMap<>();
        account.put("email", person.email());
        account.put("handle", person.handle());
        account.put("displayName", person.displayName());
        account.put("password", script.password());
        if (person.locale() != null) {
            account.put("locale", person.locale());
        }
        anonymous.post("/api/v1/auth/register", account).orFailUnlessConflict();
        return get(person.handle());
    }
}
