package com.rechain.dao.e2e.simulation.model;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * What a seed fixes before the first step.
 *
 * @param hasMeeting false if the space holds single votes
 * @param weights of all but Jo; small, so that ties are frequent
 */
public record Setting(
        boolean hasMeeting, Map<Name, Integer> weights, int proxyLimit, List<Question> questions) {
    private static final String BODY =
            "The club decides this as its statutes say, and as the board has proposed.";

    public static Setting of(long seed) {
        // The first numbers of Random are almost the same for neighbouring seeds.
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Map<Name, Integer> weights = new EnumMap<>(Name.class);
        EnumSet.range(Name.OLGA, Name.INES)
                .forEach(name -> weights.put(name, Math.max(1, random.nextInt(4))));
        Question motion = new Question(new Text(BODY, Text.SIDES), Terms.MOTION);
        return new Setting(
                seed % 3 != 0,
                weights,
                1 + random.nextInt(2),
                List.of(election(random), motion, election(random)));
    }

    private static Question election(Random random) {
        boolean majority = random.nextBoolean();
        return new Question(
                new Text(BODY, List.of("Oak", "Elm", "Fir")),
                new Terms(
                        1 + random.nextInt(2),
                        majority,
                        majority && random.nextInt(4) > 0,
                        random.nextInt(4) > 0,
                        random.nextBoolean()));
    }
}
