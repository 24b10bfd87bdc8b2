"""Backups to MinIO, which checks signatures, policies and the rules of Object Lock."""

import json
import shlex
import threading
import time
import urllib.parse
from http.server import BaseHTTPRequestHandler, HTTPServer

import boto3
from botocore.config import Config
from local_cluster import ClusterTest
from support import free_port, http_get, run, tool, vestibule, wait_for

ID, SECRET = "test-root", "test-secret"


class Minio(ClusterTest):
    def setUp(self):
        self.url = f"http://127.0.0.1:{free_port()}"
        settings = {"MINIO_ROOT_USER": ID, "MINIO_ROOT_PASSWORD": SECRET, "MINIO_DOMAIN": "s3.test", "HOME": self.directory}
        settings |= {"MINIO_BROWSER": "off", "MINIO_UPDATE": "off"}
        self.start("minio", tool("minio"), "server", "--quiet", "--address", self.url[7:], "objects", env=settings)
        wait_for("MinIO", lambda: http_get(f"{self.url}/minio/health/cluster")[0] == 200)
        self.s3 = self.client("s3")
        self.s3.create_bucket(Bucket="books", ObjectLockEnabledForBucket=True)
        lock = {"ObjectLockEnabled": "Enabled", "Rule": {"DefaultRetention": {"Mode": "COMPLIANCE", "Days": 1}}}
        self.s3.put_object_lock_configuration(Bucket="books", ObjectLockConfiguration=lock)
        self.root = {"AWS_ENDPOINT_URL_S3": self.url, "AWS_ACCESS_KEY_ID": ID, "AWS_SECRET_ACCESS_KEY": SECRET}
        self.found(1)

    def client(self, service):
        keys = {"aws_access_key_id": ID, "aws_secret_access_key": SECRET}
        client = boto3.client(service, "us-east-1", endpoint_url=self.url, config=Config(proxies={}), **keys)
        self.addCleanup(client.close)
        return client

    def write_only_key(self):
        statement = {"Effect": "Allow", "Action": ["s3:PutObject"], "Resource": ["arn:aws:s3:::books/*"]}
        policy = json.dumps({"Version": "2012-10-17", "Statement": [statement]})
        role = self.client("sts").assume_role(RoleArn="arn:minio:iam:::role/backup", RoleSessionName="test", Policy=policy)
        return [role["Credentials"][it] for it in ("AccessKeyId", "SecretAccessKey", "SessionToken")]

    def test_write_only_key_ships_to_a_locked_bucket(self):
        key = self.root | dict(zip(["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"], self.write_only_key()))
        self.ctl("backup", "--out", "s3://books/monday", env=key)
        self.assertEqual(self.s3.head_object(Bucket="books", Key="monday")["ObjectLockMode"], "COMPLIANCE")
        self.assertIn("PreconditionFailed", self.refusal("backup", "--out", "s3://books/monday", env=key))
        self.assertIn("AccessDenied", self.refusal("verify-backup", "s3://books/monday", env=key))
        wrong = self.root | {"AWS_SECRET_ACCESS_KEY": "wrong"}
        self.assertIn("SignatureDoesNotMatch", self.refusal("backup", "--out", "s3://books/a/", env=wrong))

        self.start_shipper("s3://books/a b+ü/", "--keep-log-days", 0, env=key)
        self.wait_for_watermark(0)
        self.ctl("token")
        self.wait_for_watermark(time.time())
        self.ctl("replay", "--from", "s3://books/a b+ü/", "--out", "s3://books/latest", env=self.root)
        self.restore("s3://books/latest", "--s3-endpoint", self.url, "--s3-access-key-id", ID, "--s3-secret-access-key", SECRET)

    def test_virtual_hosted_addressing_with_retention(self):
        (self.directory / "hosts").write_text("127.0.0.1 books.s3.test\n")
        options = ["--s3-endpoint", self.url.replace("127.0.0.1", "s3.test"), "--s3-addressing", "virtual", "--s3-allow-http"]
        backup = shlex.join([str(vestibule()), "ctl", "backup", "--out", "s3://books/a/", "--keep", "1", *options])
        script = f"mount --bind hosts /etc/hosts; {backup}; {backup}"
        run("unshare", "--mount", "sh", "-ec", script, cwd=self.directory, env=self.variables(self.root))
        self.assertEqual(self.s3.list_objects_v2(Bucket="books", Prefix="a/")["KeyCount"], 2)

    def test_roles_are_used_only_on_request(self):
        key, asked, token, end = self.write_only_key(), [], "t" * 3000, "2999-01-01T00:00:00Z"
        as_json = json.dumps(dict(zip(["AccessKeyId", "SecretAccessKey", "Token", "Expiration"], [*key, end])))
        fields = zip(["AccessKeyId", "SecretAccessKey", "SessionToken", "Expiration"], [*key, end])
        as_xml = "".join(f"<{name}>{value}</{name}>" for name, value in fields)
        for name in "Credentials", "AssumeRoleWithWebIdentityResult", "AssumeRoleWithWebIdentityResponse":
            as_xml = f"<{name}>{as_xml}</{name}>"

        class CredentialService(BaseHTTPRequestHandler):
            def do_GET(self):
                form = urllib.parse.parse_qs(self.rfile.read(int(self.headers["Content-Length"] or 0)).decode())
                asked.append((self.path, form.get("WebIdentityToken", [self.headers["Authorization"]])[0]))
                self.send_response_only(200)
                self.end_headers()
                self.wfile.write((as_xml if form else as_json if self.path.endswith("/role") else "role").encode())

            do_PUT = do_POST = do_GET

        service = self.enterContext(HTTPServer(("127.0.0.1", 0), CredentialService))
        threading.Thread(target=service.serve_forever, daemon=True).start()
        self.addCleanup(service.shutdown)
        (self.directory / "token").write_text(token)
        url = f"http://127.0.0.1:{service.server_port}"
        base = {"AWS_ENDPOINT_URL": self.url, "AWS_EC2_METADATA_SERVICE_ENDPOINT": url, "AWS_ENDPOINT_URL_STS": url}
        base |= {"AWS_CONTAINER_CREDENTIALS_RELATIVE_URI": "", "AWS_CONTAINER_CREDENTIALS_FULL_URI": "", "AWS_ROLE_ARN": ""}
        self.assertIn("--s3-use-role", self.refusal("backup", "--out", "s3://books/a/", env=base))
        self.assertEqual(asked, [])
        for variables, last in [
            ({}, ("/latest/meta-data/iam/security-credentials/role", None)),
            ({"AWS_CONTAINER_CREDENTIALS_FULL_URI": f"{url}/role", "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": "token"}, ("/role", token)),
            ({"AWS_WEB_IDENTITY_TOKEN_FILE": "token", "AWS_ROLE_ARN": "arn:aws:iam::1:role/backup"}, ("/", token)),
        ]:
            self.ctl("backup", "--out", "s3://books/a/", "--s3-use-role", env=base | variables)
            self.assertEqual(asked[-1], last)
