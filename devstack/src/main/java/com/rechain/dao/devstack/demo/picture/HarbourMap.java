package com.rechain.dao.devstack.demo.picture;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.RoundRectangle2D;
import java.util.List;

/** The harbour of the demo from above, with the places that a proposal lets people rank. */
final class HarbourMap {
    private static final Color SEA = new Color(0xa9d3de);
    private static final Color LAND = new Color(0xf1ead8);
    private static final Color PARK = new Color(0xc4d9a8);
    private static final Color BUILDING = new Color(0xcfc3a8);
    private static final Color PLACE = new Color(0xb3392b);

    /** The digits 1 to 4 as polylines (x, y, x, y, …), because fonts differ by machine. */
    private static final List<double[]> DIGITS =
            List.of(
                    new double[] {-8, -10, 2, -18, 2, 18},
                    new double[] {
                        -11, -10, -8, -17, 0, -19, 8, -17, 11, -9, 8, -1, -12, 18, 12, 18
                    },
                    new double[] {-10, -18, 10, -18, -1, -4, 8, -1, 11, 8, 7, 16, -2, 19, -11, 15},
                    new double[] {5, 18, 5, -18, -12, 8, 12, 8});

    private HarbourMap() {}

    static void draw(Graphics2D canvas) {
        canvas.setColor(SEA);
        canvas.fillRect(0, 0, 1_600, 1_000);
        canvas.setColor(LAND);
        canvas.fill(land());
        canvas.setColor(PARK);
        canvas.fill(new RoundRectangle2D.Double(1_120, 90, 330, 190, 60, 60));
        drawRoads(canvas);
        drawBuildings(canvas);
        drawMarker(canvas, 1, 420, 800);
        drawMarker(canvas, 2, 640, 250);
        drawMarker(canvas, 3, 905, 500);
        drawMarker(canvas, 4, 1_380, 420);
    }

    /** The shore: a quay around the basin, and a pier in the south for the ferry. */
    private static Path2D land() {
        Path2D land = new Path2D.Double();
        land.moveTo(0, 0);
        land.lineTo(1_600, 0);
        land.lineTo(1_600, 560);
        land.curveTo(1_450, 600, 1_300, 640, 1_150, 600);
        land.lineTo(760, 600);
        land.lineTo(760, 420);
        land.lineTo(330, 420);
        land.lineTo(330, 740);
        land.lineTo(560, 740);
        land.lineTo(560, 860);
        land.lineTo(160, 860);
        land.curveTo(80, 900, 40, 960, 0, 1_000);
        land.closePath();
        return land;
    }

    private static void drawRoads(Graphics2D canvas) {
        Path2D roads = new Path2D.Double();
        roads.moveTo(0, 330);
        roads.lineTo(1_040, 330);
        roads.curveTo(1_200, 330, 1_300, 350, 1_600, 470);
        roads.moveTo(240, 330);
        roads.lineTo(240, 800);
        roads.lineTo(540, 800);
        roads.moveTo(1_040, 0);
        roads.lineTo(1_040, 560);
        canvas.setColor(Color.WHITE);
        canvas.setStroke(new BasicStroke(34, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
        canvas.draw(roads);
    }

    private static void drawBuildings(Graphics2D canvas) {
        canvas.setColor(BUILDING);
        // The fish market, the harbour office, and houses along the road.
        canvas.fill(new RoundRectangle2D.Double(520, 60, 300, 130, 12, 12));
        canvas.fill(new RoundRectangle2D.Double(800, 380, 210, 70, 12, 12));
        for (int n = 0; n < 4; n++) {
            canvas.fill(new RoundRectangle2D.Double(50 + 110.0 * n, 190, 80, 80, 10, 10));
            canvas.fill(new RoundRectangle2D.Double(60, 400 + 100.0 * n, 110, 70, 10, 10));
        }
    }

    private static void drawMarker(Graphics2D canvas, int number, double x, double y) {
        Graphics2D own = (Graphics2D) canvas.create();
        own.translate(x, y);
        own.setColor(Color.WHITE);
        own.fill(new Ellipse2D.Double(-46, -46, 92, 92));
        own.setColor(PLACE);
        own.fill(new Ellipse2D.Double(-39, -39, 78, 78));
        own.setColor(Color.WHITE);
        own.scale(1.25, 1.25);
        own.setStroke(new BasicStroke(7, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
        double[] points = DIGITS.get(number - 1);
        Path2D digit = new Path2D.Double();
        digit.moveTo(points[0], points[1]);
        for (int n = 2; n < points.length; n += 2) {
            digit.lineTo(points[n], points[n + 1]);
        }
        own.draw(digit);
        own.dispose();
    }
}
