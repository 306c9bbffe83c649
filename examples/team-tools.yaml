# A pod in which a team runs raft-node changes and raft-node rewind with its own login.
# Use the members' image. See docs/use/applications.md.
apiVersion: v1
kind: Pod
metadata:
  name: tools
spec:
  restartPolicy: Never
  containers:
    - name: raft-node
      image: local/raft-node:latest
      imagePullPolicy: IfNotPresent
      command: [/usr/bin/raft-node, idle]
      envFrom:
        - secretRef: {name: app-raft-user}
      volumeMounts:
        - {name: store, mountPath: /etc/raft-user, readOnly: true}
  volumes:
    - name: store
      secret: {secretName: app-raft-user}
