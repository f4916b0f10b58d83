package com.rechain.dao.perf.workload;

import java.awt.image.BufferedImage;
import java.util.SplittableRandom;

/**
 * Draws hills under a sky. All octaves of the noise texture have similar contrast, as in
 * photographs, so that encoding and decoding cost as much as for a real photograph.
 */
final class LandscapePainter {
    private static final int TABLE = 1024;
    private static final int OCTAVES = 8;
    private static final int HILLS = 5;
    private static final int SKY = 0;
    private static final float SKY_TEXTURE = 0.15f;
    private static final float CONTRAST = 18;
    private static final float WARMTH = 20;

    private final float[] noise = new float[TABLE * TABLE];
    private final int width;
    private final int height;
    private final float[][] ridges = new float[HILLS][];
    private final float[][] colours = new float[HILLS + 1][];

    private LandscapePainter(int width, int height, long seed) {
        this.width = width;
        this.height = height;
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < noise.length; i++) {
            noise[i] = (float) random.nextDouble(-1, 1);
        }
        colours[SKY] = new float[] {150, 180, 215};
        for (int hill = 0; hill < HILLS; hill++) {
            ridges[hill] = ridge(hill);
            colours[hill + 1] =
                    new float[] {
                        random.nextInt(50, 170), random.nextInt(60, 160), random.nextInt(40, 120)
                    };
        }
    }

    /** Draws a picture; the same seed gives the same picture. */
    static BufferedImage draw(int width, int height, long seed) {
        LandscapePainter landscape = new LandscapePainter(width, height, seed);
        BufferedImage picture = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        int[] pixels = new int[width];
        for (int y = 0; y < height; y++) {
            landscape.drawRow(y, pixels);
            picture.setRGB(0, y, width, 1, pixels, 0, width);
        }
        return picture;
    }

    private float[] ridge(int hill) {
        float[] heights = new float[width];
        for (int octave = 3; octave < 11; octave++) {
            addOctave(heights, (hill * TABLE / HILLS) << octave, octave, 1 << (octave - 3));
        }
        for (int x = 0; x < width; x++) {
            heights[x] += height * (hill + 1.5f) / (HILLS + 2);
        }
        return heights;
    }

    private void drawRow(int y, int[] pixels) {
        float[] texture = new float[width];
        for (int octave = 0; octave < OCTAVES; octave++) {
            addOctave(texture, y, octave, CONTRAST);
        }
        float[] warmth = new float[width];
        addOctave(warmth, y, OCTAVES, WARMTH);
        for (int x = 0; x < width; x++) {
            int hill = hillAt(x, y);
            float light = texture[x] * (hill == SKY ? SKY_TEXTURE : 1);
            float[] colour = colours[hill];
            pixels[x] =
                    (level(colour[0] + light + warmth[x]) << 16)
                            | (level(colour[1] + light) << 8)
                            | level(colour[2] + light - warmth[x]);
        }
    }

    /** The nearest hill that covers the pixel, from 1, or {@link #SKY}. */
    private int hillAt(int x, int y) {
        int hill = HILLS;
        while (hill > SKY && y < ridges[hill - 1][x]) {
            hill--;
        }
        return hill;
    }

    /** Adds a row of smooth noise whose waves are {@code 2^octave} pixels long. */
    private void addOctave(float[] row, int y, int octave, float strength) {
        int size = 1 << octave;
        float down = (float) (y & (size - 1)) / size;
        int cell = -1;
        float left = 0;
        float step = 0;
        for (int x = 0; x < row.length; x++) {
            if (x >> octave != cell) {
                cell = x >> octave;
                left = between(cell, y >> octave, octave, down);
                step = (between(cell + 1, y >> octave, octave, down) - left) / size;
            }
            row[x] += strength * (left + step * (x & (size - 1)));
        }
    }

    private float between(int x, int y, int octave, float down) {
        float above = at(x, y, octave);
        return above + (at(x, y + 1, octave) - above) * down;
    }

    private float at(int x, int y, int octave) {
        return noise[(y + 311 * octave) % TABLE * TABLE + (x + 173 * octave) % TABLE];
    }

    private static int level(float value) {
        return Math.clamp(Math.round(value), 0, 255);
    }
}
