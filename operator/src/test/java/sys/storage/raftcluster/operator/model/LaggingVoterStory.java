package sys.storage.raftcluster.operator.model;

import java.util.List;

/** A rolling update meets a lagging voter while another voter is down. Few random sequences do. */
public final class LaggingVoterStory {

  private LaggingVoterStory() {}

  public static void play() {
    Sequence.on(new Layout(6, 3, Layout.Volumes.LOCAL, false))
        .play(
            List.of(
                new Incident.Crash(0),
                new Incident.Passes(3),
                new Incident.DrainNode(5),
                new Incident.Passes(8),
                new Incident.DrainNode(2),
                new Incident.Meanwhile(4, new Incident.KillNode(6)),
                new Incident.KillNode(0),
                new Incident.RetainStorage(true),
                new Incident.Recover(),
                new Incident.NewTemplate(true),
                new Incident.Silence(3),
                new Incident.Overtaken(3, new Incident.CutOff(2), 20),
                new Incident.Passes(7)));
  }
}
