package com.rechain.dao.user.identity.login.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.test.fake.TestSettings;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many people behind one address, on the shipped limits. The process counts, without Redis. */
class HallTest {
    private static final Client HALL = new Client("192.0.2.1", "");

    private final LoginConfig config = TestSettings.of(LoginConfig.class, Map.of());
    private final LoginThrottle logins = new LoginThrottle(withoutRedis(), config);
    private final MailThrottle mails = new MailThrottle(withoutRedis(), config);

    @Test
    void fiveHundredPeopleCanAskForFourMailsAndMistypeFourCodesEach() {
        assertThat(allowed(i -> mails.countMail(person(i / 4), HALL))).isEqualTo(2_000);
        assertThat(allowed(i -> logins.attemptCode(person(i / 4), HALL).delay())).isEqualTo(2_000);
        assertThat(logins.attempt(person(0), HALL).delay()).isEmpty();
    }

    @Test
    void wrongPasswordsKeepTheirLowLimitAndDoNotStopCodes() {
        assertThat(allowed(i -> logins.attempt(person(i), HALL).delay())).isEqualTo(100);
        assertThat(logins.attemptCode(person(0), HALL).delay()).isEmpty();
    }

    @Test
    void codesAndPasswordsShareTheLimitsOfAnAccount() {
        assertThat(allowed(_ -> logins.attemptCode(person(0), HALL).delay())).isEqualTo(10);
        assertThat(logins.attempt(person(0), HALL).delay()).isPresent();
        assertThat(allowed(i -> logins.attemptCode(person(0), at("2001:db8:%d::1", i)).delay()))
                .isEqualTo(90);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2001:db8:1:2::%d", "192.0.2.1:%d"})
    void anotherAddressOfTheNetworkOrAnotherPortIsTheSameClient(String form) {
        assertThat(allowed(i -> logins.attempt(person(0), at(form, i)).delay())).isEqualTo(10);
        assertThat(allowed(i -> mails.countMail(person(0), at(form, i)))).isEqualTo(5);
    }

    @Test
    void aHigherLimitForPasswordsAlsoHoldsForMails() {
        LoginConfig raised =
                TestSettings.of(LoginConfig.class, Map.of("dao.login.per-client", "2050"));
        MailThrottle more = new MailThrottle(withoutRedis(), raised);

        assertThat(allowed(i -> more.countMail(person(i), HALL))).isEqualTo(2_050);
    }

    private static long allowed(IntFunction<Optional<Duration>> delayOfTry) {
        return IntStream.range(0, 2_100).mapToObj(delayOfTry).filter(Optional::isEmpty).count();
    }

    private static EmailAddress person(int number) {
        return EmailAddress.parse("member" + number + "@example.org").orElseThrow();
    }

    private static Client at(String form, int number) {
        return new Client(form.formatted(number), "");
    }

    private RedisAttemptCounter withoutRedis() {
        return new RedisAttemptCounter(null, config) {
            @Override
            boolean isPaused() {
                return true;
            }
        };
    }
}
