package com.rechain.dao.e2e.simulation.act;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.model.Breach;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A step with its answer. The model follows the API in what it accepts, unless {@code ifAccepted}
 * or {@code isDue} object.
 *
 * @param isDue whether the manual promises that it is accepted
 */
public record Deed(Step step, Reply reply, Consumer<Model> ifAccepted, Predicate<Model> isDue) {

    Deed dueIf(Predicate<Model> promised) {
        return new Deed(step, reply, ifAccepted, promised);
    }

    /** The code of its refusal. */
    public String refusal() {
        return reply.succeeded() ? "" : reply.text("code");
    }

    public void applyTo(Model model) {
        if (reply.succeeded()) {
            Rule.ORDER.require(
                    step.act().allowed().contains(step.who()),
                    step.act() + " is accepted without the office",
                    step);
            ifAccepted.accept(model);
            model.requireSound();
        } else if (reply.status() >= 500 || isDue.test(model)) {
            throw new Breach(
                    Rule.ADVICE,
                    step.act() + " is refused without a reason",
                    step + " got " + reply.body());
        }
    }
}
